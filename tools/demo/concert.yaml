# A concert: 2 200 numbered seats in six blocks, and 800 places standing. On sale from the moment it is applied.
id: concert
name: Midsummer Night at the River Hall
picture: pictures/concert.svg
description: |
  Mendelssohn, Grieg and Sibelius on the longest evening of the year. Doors open an hour before the concert.
venue: River Hall
startsAt: 2030-06-21T20:00
timeZone: Europe/Berlin
currency: EUR
history: week # for sluicectl replay --state

categories:
  - {id: front, name: Front stalls, price: 89.00}
  - {id: stalls, name: Stalls, price: 64.00}
  - {id: balcony, name: Balcony, price: 42.00}
  - {id: standing, name: Standing, price: 35.00}

sections:
  - id: stalls
    name: Stalls
    blocks:
      - {id: A, name: Stalls left, category: stalls, rows: 20, seatsPerRow: 18}
      - id: B
        name: Stalls centre
        category: stalls
        rows: # the first rows cost more; there is no row I
          - {id: A, category: front, seats: 1-25}
          - {id: B, category: front, seats: 1-25}
          - {id: C, category: front, seats: 1-25}
          - {id: D, category: front, seats: 1-25}
          - {id: E, seats: 1-25}
          - {id: F, seats: 1-25}
          - {id: G, seats: 1-25}
          - {id: H, seats: 1-25}
          - {id: J, seats: 1-25}
          - {id: K, seats: 1-25}
          - {id: L, seats: 1-25}
          - {id: M, seats: 1-25}
          - {id: N, seats: 1-25}
          - {id: O, seats: 1-25}
          - {id: P, seats: 1-25}
          - {id: Q, seats: 1-25}
      - {id: C, name: Stalls right, category: stalls, rows: 20, seatsPerRow: 18}
  - id: balcony
    name: Balcony
    blocks:
      - {id: D, name: Balcony left, category: balcony, rows: 12, seatsPerRow: 25}
      - {id: E, name: Balcony centre, category: balcony, rows: 12, seatsPerRow: 40}
      - {id: F, name: Balcony right, category: balcony, rows: 12, seatsPerRow: 25}

areas:
  - {id: floor, name: Standing, category: standing, capacity: 800}

admission:
  usersPerMinute: 60000
  maxActiveUsers: 5000
  activeTtlSeconds: 600
  claimWindowSeconds: 120
  waitingTtlSeconds: 86400
  batchMs: 100
  admitByStock: true   # no more people inside than there are seats for
  adaptive: true       # slower while payments or nodes cannot keep up

holdTtlSeconds: 300
limitPerUser: 8
receipts: true # anybody can check the order of the line
organiser: {name: River Hall, colour: "#1a5fb4"}
