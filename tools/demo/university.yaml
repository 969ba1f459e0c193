# A term's course registration: 300 sections with times, credits and waiting lists. See docs/tutorials/university.md.
id: registration
name: Course Registration, Autumn 2030
picture: pictures/university.svg
description: |
  Choose up to six courses and 18 credits for the autumn term.

  You can drop or swap a course until classes begin. Full sections have a waiting list.
organiser: {name: Hillside University, colour: "#1f3f6e"}
wording: courses # the pages speak of courses and registration
include: imported/courses.yaml # the sections, imported from courses.csv
startsAt: 2030-09-02T09:00     # until then, students can drop and swap courses
timeZone: Asia/Seoul

limitPerUser: 6 # courses
creditsPerUser: 18
offerSeconds: 3600
buyerGroups:
  - {id: seniors, name: Final-year students, codes: [SENIOR]} # with your own login: claim: year, values: ["4"]

identity: anonymous # for the demo; a real registration uses signed
keepActiveAfterBooking: true
admission: {usersPerMinute: 60000, maxActiveUsers: 5000, activeTtlSeconds: 900}
