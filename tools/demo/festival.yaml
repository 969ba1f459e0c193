# A festival whose buyers pay on the provider's page. tools/run, sluice-demo and tools/cluster point its account at the sandbox provider.
id: festival
name: Harbour Jazz Festival
picture: pictures/festival.svg
description: |
  Eight bands play on two stages by the water, from the afternoon until midnight.
venue: Old Harbour
startsAt: 2030-08-17T14:00
timeZone: Europe/Berlin
currency: EUR
payment: sandbox-stripe

categories:
  - {id: day, name: Day ticket, price: 59.00}
  - {id: terrace, name: Terrace, price: 95.00}

sections:
  - id: terrace
    name: Terrace
    blocks:
      - {id: T, name: Terrace, category: terrace, rows: 6, seatsPerRow: 20}

areas:
  - {id: grounds, name: Festival grounds, category: day, capacity: 1500}

admission:
  usersPerMinute: 300 # within the rate limit of a Stripe test key
  maxActiveUsers: 1000
  admitByStock: true

holdTtlSeconds: 300
limitPerUser: 6
