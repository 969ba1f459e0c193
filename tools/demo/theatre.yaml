# A theatre's run of twenty performances, with adult and child prices, house seats and parking. See docs/tutorials/theatre.md.
id: hamlet
name: Hamlet
picture: pictures/theatre.svg
description: |
  A king is dead, his brother wears the crown, and a ghost walks the walls of Elsinore.

  Shakespeare's tragedy in a new production with live music. Three hours with one interval; from age 12.
venue: Opera House
include: imported/opera-house.yaml # the seats and their prices, imported from plan.json
timeZone: Europe/Berlin
cancelUntil: 48h

ticketTypes:
  - {id: adult, name: Adult} # pays the category's price
  - {id: child, name: Child, prices: {First: 25.00, Second: 18.00, Third: 12.00}, quota: 200}

offSale:
  - {id: house, name: House seats, seats: [parquet-6-13..parquet-6-20]}

categories: [{id: parking, name: Parking, price: 8.00, tax: 19, ticketTypes: []}]
groups: [{id: parking, name: Parking, extra: true, requires: admission, limitPerUser: 2}]
areas: [{id: parking, name: Parking, category: parking, capacity: 80, groups: parking}]

organiser:
  name: City Theatre
  colour: "#8a1538"
  email: tickets@theatre.example
  terms: https://theatre.example/terms
  privacy: https://theatre.example/privacy
  legal: ["City Theatre gGmbH, Market Street 1, 10115 Berlin", VAT ID DE123456789]
tax: 7

tickets: true
contact: required
notices: en
limitPerUser: 6
admission: {usersPerMinute: 600, maxActiveUsers: 200, admitByStock: true} # for each date

dates:
  - 2030-04-02T19:30
  - 2030-04-03T19:30
  - 2030-04-04T19:30
  - 2030-04-05T19:30
  - 2030-04-06T19:30
  - {startsAt: 2030-04-07T15:00, name: Hamlet (matinee), categories: [{id: Premium, price: 59.00}]}
  - 2030-04-09T19:30
  - 2030-04-10T19:30
  - 2030-04-11T19:30
  - 2030-04-12T19:30
  - 2030-04-13T19:30
  - {startsAt: 2030-04-14T15:00, name: Hamlet (matinee), categories: [{id: Premium, price: 59.00}]}
  - 2030-04-16T19:30
  - 2030-04-17T19:30
  - 2030-04-18T19:30
  - 2030-04-20T19:30
  - 2030-04-23T19:30
  - 2030-04-24T19:30
  - 2030-04-25T19:30
  - 2030-04-26T19:30
