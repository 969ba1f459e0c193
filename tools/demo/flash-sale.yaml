# A shop's limited release: 1 000 items in sizes, one of each product for a customer, paid in the shop's own checkout.
# See docs/tutorials/flash-sale.md, which starts the example shop.
id: drop
name: Spring Collection
picture: pictures/flash-sale.svg
description: |
  A hoodie, a sneaker and a cap in this spring's colours. One of each per customer.
organiser: {name: Greenhouse Goods, colour: "#23614a"}
startsAt: 2030-03-15T10:00
sale: {closesAt: never}
timeZone: Europe/Berlin
currency: EUR

payment: external
checkoutUrl: http://127.0.0.1:3000/checkout
checkoutSeconds: 300

categories:
  - {id: hoodie, name: Hoodie, price: 89.00}
  - {id: sneaker, name: Sneaker, price: 159.00}
  - {id: cap, name: Cap, price: 29.00}

groups: # a product; its areas are its sizes
  - {id: hoodie, name: Hoodie, limitPerUser: 1}
  - {id: sneaker, name: Sneaker, limitPerUser: 1}

areas:
  - {id: hoodie-s, name: Hoodie S, category: hoodie, groups: [hoodie], capacity: 80}
  - {id: hoodie-m, name: Hoodie M, category: hoodie, groups: [hoodie], capacity: 140}
  - {id: hoodie-l, name: Hoodie L, category: hoodie, groups: [hoodie], capacity: 120}
  - {id: hoodie-xl, name: Hoodie XL, category: hoodie, groups: [hoodie], capacity: 60}
  - {id: sneaker-40, name: Sneaker 40, category: sneaker, groups: [sneaker], capacity: 80}
  - {id: sneaker-42, name: Sneaker 42, category: sneaker, groups: [sneaker], capacity: 140}
  - {id: sneaker-44, name: Sneaker 44, category: sneaker, groups: [sneaker], capacity: 120}
  - {id: sneaker-46, name: Sneaker 46, category: sneaker, groups: [sneaker], capacity: 60}
  - {id: cap, name: Cap, category: cap, capacity: 200, limitPerUser: 1}

identity: anonymous # for the demo; one item per customer needs your shop's login: signed or keyed
limitPerUser: 3
holdTtlSeconds: 120
admission: {usersPerMinute: 6000, maxActiveUsers: 200, activeTtlSeconds: 300, claimWindowSeconds: 60, admitByStock: true}
