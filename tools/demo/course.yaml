# A course registration: places without numbers, one for each student, and nothing to pay.
id: course
name: Introduction to Distributed Systems
picture: pictures/university.svg
description: |
  Replication, consensus and failure, in fourteen lectures with weekly exercises.
venue: Lecture Hall 3
startsAt: 2030-10-07T10:15
timeZone: Europe/Berlin
currency: EUR

categories:
  - {id: student, name: Student, price: 0}

areas:
  - {id: seats, name: Places, category: student, capacity: 120}

admission:
  usersPerMinute: 60000
  maxActiveUsers: 1000
  admitByStock: true   # nobody is let in for whom there is no place

holdTtlSeconds: 300
limitPerUser: 1
receipts: true
identity: anonymous # one place for a browser; for one a student, let your portal join for them: "keyed"
