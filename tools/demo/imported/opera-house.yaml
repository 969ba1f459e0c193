# Made from a seating plan by sluicectl event import-plan.
# Prices are in minor units: 4990 is 49.90. Apply with: sluicectl event apply -f FILE
# startsAt was not given and is assumed: change it.
id: opera-house
name: Opera House
startsAt: "2027-01-25T19:00"
timeZone: UTC
currency: EUR
categories:
  - {id: Premium, price: 7900}
  - {id: First, price: 5900}
  - {id: Second, price: 3900}
  - {id: Third, price: 2400}
sections:
  - id: parquet
    name: Parquet
    blocks:
      - id: parquet
        name: Parquet
        category: Premium
        rows:
          - {id: "1", seats: 27, at: [[688, 206], [712, 205], [736, 204], [760, 204], [784, 203], [808, 202], [832, 201], [856, 201], [880, 201], [904, 200], [928, 200], [952, 200], [976, 200], [1000, 200], [1024, 200], [1048, 200], [1072, 200], [1096, 200], [1120, 201], [1144, 201], [1168, 201], [1192, 202], [1216, 203], [1240, 204], [1264, 204], [1288, 205], [1312, 206]]}
          - {id: "2", seats: 28, at: [[676, 235], [700, 234], [724, 233], [748, 232], [772, 231], [796, 230], [820, 230], [844, 229], [868, 229], [892, 228], [916, 228], [940, 228], [964, 228], [988, 228], [1012, 228], [1036, 228], [1060, 228], [1084, 228], [1108, 228], [1132, 229], [1156, 229], [1180, 230], [1204, 230], [1228, 231], [1252, 232], [1276, 233], [1300, 234], [1324, 235]]}
          - {id: "3", seats: 29, at: [[664, 263], [688, 262], [712, 261], [736, 260], [760, 260], [784, 259], [808, 258], [832, 257], [856, 257], [880, 257], [904, 256], [928, 256], [952, 256], [976, 256], [1000, 256], [1024, 256], [1048, 256], [1072, 256], [1096, 256], [1120, 257], [1144, 257], [1168, 257], [1192, 258], [1216, 259], [1240, 260], [1264, 260], [1288, 261], [1312, 262], [1336, 263]]}
          - {id: "4", seats: 30, at: [[652, 292], [676, 291], [700, 290], [724, 289], [748, 288], [772, 287], [796, 286], [820, 286], [844, 285], [868, 285], [892, 284], [916, 284], [940, 284], [964, 284], [988, 284], [1012, 284], [1036, 284], [1060, 284], [1084, 284], [1108, 284], [1132, 285], [1156, 285], [1180, 286], [1204, 286], [1228, 287], [1252, 288], [1276, 289], [1300, 290], [1324, 291], [1348, 292]]}
          - {id: "5", seats: 31, at: [[640, 321], [664, 319], [688, 318], [712, 317], [736, 316], [760, 316], [784, 315], [808, 314], [832, 313], [856, 313], [880, 313], [904, 312], [928, 312], [952, 312], [976, 312], [1000, 312], [1024, 312], [1048, 312], [1072, 312], [1096, 312], [1120, 313], [1144, 313], [1168, 313], [1192, 314], [1216, 315], [1240, 316], [1264, 316], [1288, 317], [1312, 318], [1336, 319], [1360, 321]]}
          - {id: "6", seats: 32, at: [[628, 349], [652, 348], [676, 347], [700, 346], [724, 345], [748, 344], [772, 343], [796, 342], [820, 342], [844, 341], [868, 341], [892, 340], [916, 340], [940, 340], [964, 340], [988, 340], [1012, 340], [1036, 340], [1060, 340], [1084, 340], [1108, 340], [1132, 341], [1156, 341], [1180, 342], [1204, 342], [1228, 343], [1252, 344], [1276, 345], [1300, 346], [1324, 347], [1348, 348], [1372, 349]]}
          - {id: "7", seats: 33, at: [[616, 378], [640, 377], [664, 375], [688, 374], [712, 373], [736, 372], [760, 372], [784, 371], [808, 370], [832, 369], [856, 369], [880, 369], [904, 368], [928, 368], [952, 368], [976, 368], [1000, 368], [1024, 368], [1048, 368], [1072, 368], [1096, 368], [1120, 369], [1144, 369], [1168, 369], [1192, 370], [1216, 371], [1240, 372], [1264, 372], [1288, 373], [1312, 374], [1336, 375], [1360, 377], [1384, 378]]}
          - {id: "8", seats: 34, at: [[604, 406], [628, 405], [652, 404], [676, 403], [700, 402], [724, 401], [748, 400], [772, 399], [796, 398], [820, 398], [844, 397], [868, 397], [892, 396], [916, 396], [940, 396], [964, 396], [988, 396], [1012, 396], [1036, 396], [1060, 396], [1084, 396], [1108, 396], [1132, 397], [1156, 397], [1180, 398], [1204, 398], [1228, 399], [1252, 400], [1276, 401], [1300, 402], [1324, 403], [1348, 404], [1372, 405], [1396, 406]]}
          - {id: "9", category: First, seats: 35, at: [[592, 435], [616, 434], [640, 433], [664, 431], [688, 430], [712, 429], [736, 428], [760, 428], [784, 427], [808, 426], [832, 425], [856, 425], [880, 425], [904, 424], [928, 424], [952, 424], [976, 424], [1000, 424], [1024, 424], [1048, 424], [1072, 424], [1096, 424], [1120, 425], [1144, 425], [1168, 425], [1192, 426], [1216, 427], [1240, 428], [1264, 428], [1288, 429], [1312, 430], [1336, 431], [1360, 433], [1384, 434], [1408, 435]]}
          - {id: "10", category: First, seats: 36, at: [[580, 464], [604, 462], [628, 461], [652, 460], [676, 459], [700, 458], [724, 457], [748, 456], [772, 455], [796, 454], [820, 454], [844, 453], [868, 453], [892, 452], [916, 452], [940, 452], [964, 452], [988, 452], [1012, 452], [1036, 452], [1060, 452], [1084, 452], [1108, 452], [1132, 453], [1156, 453], [1180, 454], [1204, 454], [1228, 455], [1252, 456], [1276, 457], [1300, 458], [1324, 459], [1348, 460], [1372, 461], [1396, 462], [1420, 464]]}
          - {id: "11", category: First, seats: 37, at: [[568, 492], [592, 491], [616, 490], [640, 489], [664, 487], [688, 486], [712, 485], [736, 484], [760, 484], [784, 483], [808, 482], [832, 481], [856, 481], [880, 481], [904, 480], [928, 480], [952, 480], [976, 480], [1000, 480], [1024, 480], [1048, 480], [1072, 480], [1096, 480], [1120, 481], [1144, 481], [1168, 481], [1192, 482], [1216, 483], [1240, 484], [1264, 484], [1288, 485], [1312, 486], [1336, 487], [1360, 489], [1384, 490], [1408, 491], [1432, 492]]}
          - {id: "12", category: First, seats: 38, at: [[556, 521], [580, 520], [604, 518], [628, 517], [652, 516], [676, 515], [700, 514], [724, 513], [748, 512], [772, 511], [796, 510], [820, 510], [844, 509], [868, 509], [892, 508], [916, 508], [940, 508], [964, 508], [988, 508], [1012, 508], [1036, 508], [1060, 508], [1084, 508], [1108, 508], [1132, 509], [1156, 509], [1180, 510], [1204, 510], [1228, 511], [1252, 512], [1276, 513], [1300, 514], [1324, 515], [1348, 516], [1372, 517], [1396, 518], [1420, 520], [1444, 521]]}
          - {id: "13", category: First, seats: 39, at: [[544, 550], [568, 548], [592, 547], [616, 546], [640, 545], [664, 543], [688, 542], [712, 541], [736, 540], [760, 540], [784, 539], [808, 538], [832, 537], [856, 537], [880, 537], [904, 536], [928, 536], [952, 536], [976, 536], [1000, 536], [1024, 536], [1048, 536], [1072, 536], [1096, 536], [1120, 537], [1144, 537], [1168, 537], [1192, 538], [1216, 539], [1240, 540], [1264, 540], [1288, 541], [1312, 542], [1336, 543], [1360, 545], [1384, 546], [1408, 547], [1432, 548], [1456, 550]]}
          - {id: "14", category: First, seats: 40, at: [[532, 579], [556, 577], [580, 576], [604, 574], [628, 573], [652, 572], [676, 571], [700, 570], [724, 569], [748, 568], [772, 567], [796, 566], [820, 566], [844, 565], [868, 565], [892, 564], [916, 564], [940, 564], [964, 564], [988, 564], [1012, 564], [1036, 564], [1060, 564], [1084, 564], [1108, 564], [1132, 565], [1156, 565], [1180, 566], [1204, 566], [1228, 567], [1252, 568], [1276, 569], [1300, 570], [1324, 571], [1348, 572], [1372, 573], [1396, 574], [1420, 576], [1444, 577], [1468, 579]]}
      - id: parquet-from-15
        name: "Parquet, from row 15"
        category: First
        rows:
          - id: "15"
            seats:
              - {number: "1", id: parquet-15-1}
              - {number: "2", id: parquet-15-2}
              - {number: "3", id: parquet-15-3}
              - {number: "4", id: parquet-15-4}
              - {number: "5", id: parquet-15-5}
              - {number: "6", id: parquet-15-6}
              - {number: "7", id: parquet-15-7}
              - {number: "8", id: parquet-15-8}
              - {number: "9", id: parquet-15-9}
              - {number: "10", id: parquet-15-10}
              - {number: "11", id: parquet-15-11}
              - {number: "12", id: parquet-15-12}
              - {number: "13", id: parquet-15-13}
              - {number: "14", id: parquet-15-14}
              - {number: "15", id: parquet-15-15}
              - {number: "16", id: parquet-15-16}
              - {number: "17", id: parquet-15-17}
              - {number: "18", id: parquet-15-18}
              - {number: "19", id: parquet-15-19}
              - {number: "20", id: parquet-15-20}
              - {number: "21", id: parquet-15-21}
              - {number: "22", id: parquet-15-22}
              - {number: "23", id: parquet-15-23}
              - {number: "24", id: parquet-15-24}
              - {number: "25", id: parquet-15-25}
              - {number: "26", id: parquet-15-26}
              - {number: "27", id: parquet-15-27}
              - {number: "28", id: parquet-15-28}
              - {number: "29", id: parquet-15-29}
              - {number: "30", id: parquet-15-30}
              - {number: "31", id: parquet-15-31}
              - {number: "32", id: parquet-15-32}
              - {number: "33", id: parquet-15-33}
              - {number: "34", id: parquet-15-34}
              - {number: "35", id: parquet-15-35}
              - {number: "36", id: parquet-15-36}
              - {number: "37", id: parquet-15-37}
              - {number: "38", id: parquet-15-38}
              - {number: "39", id: parquet-15-39}
              - {number: "40", id: parquet-15-40}
              - {number: "41", id: parquet-15-41}
            at: [[520, 608], [544, 606], [568, 604], [592, 603], [616, 602], [640, 601], [664, 599], [688, 598], [712, 597], [736, 596], [760, 596], [784, 595], [808, 594], [832, 593], [856, 593], [880, 593], [904, 592], [928, 592], [952, 592], [976, 592], [1000, 592], [1024, 592], [1048, 592], [1072, 592], [1096, 592], [1120, 593], [1144, 593], [1168, 593], [1192, 594], [1216, 595], [1240, 596], [1264, 596], [1288, 597], [1312, 598], [1336, 599], [1360, 601], [1384, 602], [1408, 603], [1432, 604], [1456, 606], [1480, 608]]
          - id: "16"
            seats:
              - {number: "1", id: parquet-16-1}
              - {number: "2", id: parquet-16-2}
              - {number: "3", id: parquet-16-3}
              - {number: "4", id: parquet-16-4}
              - {number: "5", id: parquet-16-5}
              - {number: "6", id: parquet-16-6}
              - {number: "7", id: parquet-16-7}
              - {number: "8", id: parquet-16-8}
              - {number: "9", id: parquet-16-9}
              - {number: "10", id: parquet-16-10}
              - {number: "11", id: parquet-16-11}
              - {number: "12", id: parquet-16-12}
              - {number: "13", id: parquet-16-13}
              - {number: "14", id: parquet-16-14}
              - {number: "15", id: parquet-16-15}
              - {number: "16", id: parquet-16-16}
              - {number: "17", id: parquet-16-17}
              - {number: "18", id: parquet-16-18}
              - {number: "19", id: parquet-16-19}
              - {number: "20", id: parquet-16-20}
              - {number: "21", id: parquet-16-21}
              - {number: "22", id: parquet-16-22}
              - {number: "23", id: parquet-16-23}
              - {number: "24", id: parquet-16-24}
              - {number: "25", id: parquet-16-25}
              - {number: "26", id: parquet-16-26}
              - {number: "27", id: parquet-16-27}
              - {number: "28", id: parquet-16-28}
              - {number: "29", id: parquet-16-29}
              - {number: "30", id: parquet-16-30}
              - {number: "31", id: parquet-16-31}
              - {number: "32", id: parquet-16-32}
              - {number: "33", id: parquet-16-33}
              - {number: "34", id: parquet-16-34}
              - {number: "35", id: parquet-16-35}
              - {number: "36", id: parquet-16-36}
              - {number: "37", id: parquet-16-37}
              - {number: "38", id: parquet-16-38}
              - {number: "39", id: parquet-16-39}
              - {number: "40", id: parquet-16-40}
              - {number: "41", id: parquet-16-41}
              - {number: "42", id: parquet-16-42}
            at: [[508, 636], [532, 635], [556, 633], [580, 632], [604, 630], [628, 629], [652, 628], [676, 627], [700, 626], [724, 625], [748, 624], [772, 623], [796, 622], [820, 622], [844, 621], [868, 621], [892, 620], [916, 620], [940, 620], [964, 620], [988, 620], [1012, 620], [1036, 620], [1060, 620], [1084, 620], [1108, 620], [1132, 621], [1156, 621], [1180, 622], [1204, 622], [1228, 623], [1252, 624], [1276, 625], [1300, 626], [1324, 627], [1348, 628], [1372, 629], [1396, 630], [1420, 632], [1444, 633], [1468, 635], [1492, 636]]
          - id: "17"
            seats:
              - {number: "1", id: parquet-17-1}
              - {number: "2", id: parquet-17-2}
              - {number: "3", id: parquet-17-3}
              - {number: "4", id: parquet-17-4}
              - {number: "5", id: parquet-17-5}
              - {number: "6", id: parquet-17-6}
              - {number: "7", id: parquet-17-7}
              - {number: "8", id: parquet-17-8}
              - {number: "9", id: parquet-17-9}
              - {number: "10", id: parquet-17-10}
              - {number: "11", id: parquet-17-11}
              - {number: "12", id: parquet-17-12}
              - {number: "13", id: parquet-17-13}
              - {number: "14", id: parquet-17-14}
              - {number: "15", id: parquet-17-15}
              - {number: "16", id: parquet-17-16}
              - {number: "17", id: parquet-17-17}
              - {number: "18", id: parquet-17-18}
              - {number: "19", id: parquet-17-19}
              - {number: "20", id: parquet-17-20}
              - {number: "21", id: parquet-17-21}
              - {number: "22", id: parquet-17-22}
              - {number: "23", id: parquet-17-23}
              - {number: "24", id: parquet-17-24}
              - {number: "25", id: parquet-17-25}
              - {number: "26", id: parquet-17-26}
              - {number: "27", id: parquet-17-27}
              - {number: "28", id: parquet-17-28}
              - {number: "29", id: parquet-17-29}
              - {number: "30", id: parquet-17-30}
              - {number: "31", id: parquet-17-31}
              - {number: "32", id: parquet-17-32}
              - {number: "33", id: parquet-17-33}
              - {number: "34", id: parquet-17-34}
              - {number: "35", id: parquet-17-35}
              - {number: "36", id: parquet-17-36}
              - {number: "37", id: parquet-17-37}
              - {number: "38", id: parquet-17-38}
              - {number: "39", id: parquet-17-39}
              - {number: "40", id: parquet-17-40}
              - {number: "41", id: parquet-17-41}
              - {number: "42", id: parquet-17-42}
              - {number: "43", id: parquet-17-43}
            at: [[496, 665], [520, 664], [544, 662], [568, 660], [592, 659], [616, 658], [640, 657], [664, 655], [688, 654], [712, 653], [736, 652], [760, 652], [784, 651], [808, 650], [832, 649], [856, 649], [880, 649], [904, 648], [928, 648], [952, 648], [976, 648], [1000, 648], [1024, 648], [1048, 648], [1072, 648], [1096, 648], [1120, 649], [1144, 649], [1168, 649], [1192, 650], [1216, 651], [1240, 652], [1264, 652], [1288, 653], [1312, 654], [1336, 655], [1360, 657], [1384, 658], [1408, 659], [1432, 660], [1456, 662], [1480, 664], [1504, 665]]
          - id: "18"
            seats:
              - {number: "1", id: parquet-18-1}
              - {number: "2", id: parquet-18-2}
              - {number: "3", id: parquet-18-3}
              - {number: "4", id: parquet-18-4}
              - {number: "5", id: parquet-18-5}
              - {number: "6", id: parquet-18-6}
              - {number: "7", id: parquet-18-7}
              - {number: "8", id: parquet-18-8}
              - {number: "9", id: parquet-18-9}
              - {number: "10", id: parquet-18-10}
              - {number: "11", id: parquet-18-11}
              - {number: "12", id: parquet-18-12}
              - {number: "13", id: parquet-18-13}
              - {number: "14", id: parquet-18-14}
              - {number: "15", id: parquet-18-15}
              - {number: "16", id: parquet-18-16}
              - {number: "17", id: parquet-18-17}
              - {number: "18", id: parquet-18-18}
              - {number: "19", id: parquet-18-19}
              - {number: "20", id: parquet-18-20}
              - {number: "21", id: parquet-18-21}
              - {number: "22", id: parquet-18-22}
              - {number: "23", id: parquet-18-23}
              - {number: "24", id: parquet-18-24}
              - {number: "25", id: parquet-18-25}
              - {number: "26", id: parquet-18-26}
              - {number: "27", id: parquet-18-27}
              - {number: "28", id: parquet-18-28}
              - {number: "29", id: parquet-18-29}
              - {number: "30", id: parquet-18-30}
              - {number: "31", id: parquet-18-31}
              - {number: "32", id: parquet-18-32}
              - {number: "33", id: parquet-18-33}
              - {number: "34", id: parquet-18-34}
              - {number: "35", id: parquet-18-35}
              - {number: "36", id: parquet-18-36}
              - {number: "37", id: parquet-18-37}
              - {number: "38", id: parquet-18-38}
              - {number: "39", id: parquet-18-39}
              - {number: "40", id: parquet-18-40}
              - {number: "41", id: parquet-18-41}
              - {number: "42", id: parquet-18-42}
              - {number: "43", id: parquet-18-43}
              - {number: "44", id: parquet-18-44}
            at: [[484, 694], [508, 692], [532, 691], [556, 689], [580, 688], [604, 686], [628, 685], [652, 684], [676, 683], [700, 682], [724, 681], [748, 680], [772, 679], [796, 678], [820, 678], [844, 677], [868, 677], [892, 676], [916, 676], [940, 676], [964, 676], [988, 676], [1012, 676], [1036, 676], [1060, 676], [1084, 676], [1108, 676], [1132, 677], [1156, 677], [1180, 678], [1204, 678], [1228, 679], [1252, 680], [1276, 681], [1300, 682], [1324, 683], [1348, 684], [1372, 685], [1396, 686], [1420, 688], [1444, 689], [1468, 691], [1492, 692], [1516, 694]]
          - id: "19"
            seats:
              - {number: "1", id: parquet-19-1}
              - {number: "2", id: parquet-19-2}
              - {number: "3", id: parquet-19-3}
              - {number: "4", id: parquet-19-4}
              - {number: "5", id: parquet-19-5}
              - {number: "6", id: parquet-19-6}
              - {number: "7", id: parquet-19-7}
              - {number: "8", id: parquet-19-8}
              - {number: "9", id: parquet-19-9}
              - {number: "10", id: parquet-19-10}
              - {number: "11", id: parquet-19-11}
              - {number: "12", id: parquet-19-12}
              - {number: "13", id: parquet-19-13}
              - {number: "14", id: parquet-19-14}
              - {number: "15", id: parquet-19-15}
              - {number: "16", id: parquet-19-16}
              - {number: "17", id: parquet-19-17}
              - {number: "18", id: parquet-19-18}
              - {number: "19", id: parquet-19-19}
              - {number: "20", id: parquet-19-20}
              - {number: "21", id: parquet-19-21}
              - {number: "22", id: parquet-19-22}
              - {number: "23", id: parquet-19-23}
              - {number: "24", id: parquet-19-24}
              - {number: "25", id: parquet-19-25}
              - {number: "26", id: parquet-19-26}
              - {number: "27", id: parquet-19-27}
              - {number: "28", id: parquet-19-28}
              - {number: "29", id: parquet-19-29}
              - {number: "30", id: parquet-19-30}
              - {number: "31", id: parquet-19-31}
              - {number: "32", id: parquet-19-32}
              - {number: "33", id: parquet-19-33}
              - {number: "34", id: parquet-19-34}
              - {number: "35", id: parquet-19-35}
              - {number: "36", id: parquet-19-36}
              - {number: "37", id: parquet-19-37}
              - {number: "38", id: parquet-19-38}
              - {number: "39", id: parquet-19-39}
              - {number: "40", id: parquet-19-40}
              - {number: "41", id: parquet-19-41}
              - {number: "42", id: parquet-19-42}
              - {number: "43", id: parquet-19-43}
              - {number: "44", id: parquet-19-44}
              - {number: "45", id: parquet-19-45}
            at: [[472, 723], [496, 721], [520, 720], [544, 718], [568, 716], [592, 715], [616, 714], [640, 713], [664, 711], [688, 710], [712, 709], [736, 708], [760, 708], [784, 707], [808, 706], [832, 705], [856, 705], [880, 705], [904, 704], [928, 704], [952, 704], [976, 704], [1000, 704], [1024, 704], [1048, 704], [1072, 704], [1096, 704], [1120, 705], [1144, 705], [1168, 705], [1192, 706], [1216, 707], [1240, 708], [1264, 708], [1288, 709], [1312, 710], [1336, 711], [1360, 713], [1384, 714], [1408, 715], [1432, 716], [1456, 718], [1480, 720], [1504, 721], [1528, 723]]
          - id: "20"
            seats:
              - {number: "1", id: parquet-20-1}
              - {number: "2", id: parquet-20-2}
              - {number: "3", id: parquet-20-3}
              - {number: "4", id: parquet-20-4}
              - {number: "5", id: parquet-20-5}
              - {number: "6", id: parquet-20-6}
              - {number: "7", id: parquet-20-7}
              - {number: "8", id: parquet-20-8}
              - {number: "9", id: parquet-20-9}
              - {number: "10", id: parquet-20-10}
              - {number: "11", id: parquet-20-11}
              - {number: "12", id: parquet-20-12}
              - {number: "13", id: parquet-20-13}
              - {number: "14", id: parquet-20-14}
              - {number: "15", id: parquet-20-15}
              - {number: "16", id: parquet-20-16}
              - {number: "17", id: parquet-20-17}
              - {number: "18", id: parquet-20-18}
              - {number: "19", id: parquet-20-19}
              - {number: "20", id: parquet-20-20}
              - {number: "21", id: parquet-20-21}
              - {number: "22", id: parquet-20-22}
              - {number: "23", id: parquet-20-23}
              - {number: "24", id: parquet-20-24}
              - {number: "25", id: parquet-20-25}
              - {number: "26", id: parquet-20-26}
              - {number: "27", id: parquet-20-27}
              - {number: "28", id: parquet-20-28}
              - {number: "29", id: parquet-20-29}
              - {number: "30", id: parquet-20-30}
              - {number: "31", id: parquet-20-31}
              - {number: "32", id: parquet-20-32}
              - {number: "33", id: parquet-20-33}
              - {number: "34", id: parquet-20-34}
              - {number: "35", id: parquet-20-35}
              - {number: "36", id: parquet-20-36}
              - {number: "37", id: parquet-20-37}
              - {number: "38", id: parquet-20-38}
              - {number: "39", id: parquet-20-39}
              - {number: "40", id: parquet-20-40}
              - {number: "41", id: parquet-20-41}
              - {number: "42", id: parquet-20-42}
              - {number: "43", id: parquet-20-43}
              - {number: "44", id: parquet-20-44}
              - {number: "45", id: parquet-20-45}
              - {number: "46", id: parquet-20-46}
            at: [[460, 752], [484, 750], [508, 748], [532, 747], [556, 745], [580, 744], [604, 742], [628, 741], [652, 740], [676, 739], [700, 738], [724, 737], [748, 736], [772, 735], [796, 734], [820, 734], [844, 733], [868, 733], [892, 732], [916, 732], [940, 732], [964, 732], [988, 732], [1012, 732], [1036, 732], [1060, 732], [1084, 732], [1108, 732], [1132, 733], [1156, 733], [1180, 734], [1204, 734], [1228, 735], [1252, 736], [1276, 737], [1300, 738], [1324, 739], [1348, 740], [1372, 741], [1396, 742], [1420, 744], [1444, 745], [1468, 747], [1492, 748], [1516, 750], [1540, 752]]
          - id: "21"
            seats:
              - {number: "1", id: parquet-21-1}
              - {number: "2", id: parquet-21-2}
              - {number: "3", id: parquet-21-3}
              - {number: "4", id: parquet-21-4}
              - {number: "5", id: parquet-21-5}
              - {number: "6", id: parquet-21-6}
              - {number: "7", id: parquet-21-7}
              - {number: "8", id: parquet-21-8}
              - {number: "9", id: parquet-21-9}
              - {number: "10", id: parquet-21-10}
              - {number: "11", id: parquet-21-11}
              - {number: "12", id: parquet-21-12}
              - {number: "13", id: parquet-21-13}
              - {number: "14", id: parquet-21-14}
              - {number: "15", id: parquet-21-15}
              - {number: "16", id: parquet-21-16}
              - {number: "17", id: parquet-21-17}
              - {number: "18", id: parquet-21-18}
              - {number: "19", id: parquet-21-19}
              - {number: "20", id: parquet-21-20}
              - {number: "21", id: parquet-21-21}
              - {number: "22", id: parquet-21-22}
              - {number: "23", id: parquet-21-23}
              - {number: "24", id: parquet-21-24}
              - {number: "25", id: parquet-21-25}
              - {number: "26", id: parquet-21-26}
              - {number: "27", id: parquet-21-27}
              - {number: "28", id: parquet-21-28}
              - {number: "29", id: parquet-21-29}
              - {number: "30", id: parquet-21-30}
              - {number: "31", id: parquet-21-31}
              - {number: "32", id: parquet-21-32}
              - {number: "33", id: parquet-21-33}
              - {number: "34", id: parquet-21-34}
              - {number: "35", id: parquet-21-35}
              - {number: "36", id: parquet-21-36}
              - {number: "37", id: parquet-21-37}
              - {number: "38", id: parquet-21-38}
              - {number: "39", id: parquet-21-39}
              - {number: "40", id: parquet-21-40}
              - {number: "41", id: parquet-21-41}
              - {number: "42", id: parquet-21-42}
              - {number: "43", id: parquet-21-43}
              - {number: "44", id: parquet-21-44}
              - {number: "45", id: parquet-21-45}
              - {number: "46", id: parquet-21-46}
              - {number: "47", id: parquet-21-47}
            at: [[448, 781], [472, 779], [496, 777], [520, 776], [544, 774], [568, 772], [592, 771], [616, 770], [640, 769], [664, 767], [688, 766], [712, 765], [736, 764], [760, 764], [784, 763], [808, 762], [832, 761], [856, 761], [880, 761], [904, 760], [928, 760], [952, 760], [976, 760], [1000, 760], [1024, 760], [1048, 760], [1072, 760], [1096, 760], [1120, 761], [1144, 761], [1168, 761], [1192, 762], [1216, 763], [1240, 764], [1264, 764], [1288, 765], [1312, 766], [1336, 767], [1360, 769], [1384, 770], [1408, 771], [1432, 772], [1456, 774], [1480, 776], [1504, 777], [1528, 779], [1552, 781]]
          - id: "22"
            seats:
              - {number: "1", id: parquet-22-1}
              - {number: "2", id: parquet-22-2}
              - {number: "3", id: parquet-22-3}
              - {number: "4", id: parquet-22-4}
              - {number: "5", id: parquet-22-5}
              - {number: "6", id: parquet-22-6}
              - {number: "7", id: parquet-22-7}
              - {number: "8", id: parquet-22-8}
              - {number: "9", id: parquet-22-9}
              - {number: "10", id: parquet-22-10}
              - {number: "11", id: parquet-22-11}
              - {number: "12", id: parquet-22-12}
              - {number: "13", id: parquet-22-13}
              - {number: "14", id: parquet-22-14}
              - {number: "15", id: parquet-22-15}
              - {number: "16", id: parquet-22-16}
              - {number: "17", id: parquet-22-17}
              - {number: "18", id: parquet-22-18}
              - {number: "19", id: parquet-22-19}
              - {number: "20", id: parquet-22-20}
              - {number: "21", id: parquet-22-21}
              - {number: "22", id: parquet-22-22}
              - {number: "23", id: parquet-22-23}
              - {number: "24", id: parquet-22-24}
              - {number: "25", id: parquet-22-25}
              - {number: "26", id: parquet-22-26}
              - {number: "27", id: parquet-22-27}
              - {number: "28", id: parquet-22-28}
              - {number: "29", id: parquet-22-29}
              - {number: "30", id: parquet-22-30}
              - {number: "31", id: parquet-22-31}
              - {number: "32", id: parquet-22-32}
              - {number: "33", id: parquet-22-33}
              - {number: "34", id: parquet-22-34}
              - {number: "35", id: parquet-22-35}
              - {number: "36", id: parquet-22-36}
              - {number: "37", id: parquet-22-37}
              - {number: "38", id: parquet-22-38}
              - {number: "39", id: parquet-22-39}
              - {number: "40", id: parquet-22-40}
              - {number: "41", id: parquet-22-41}
              - {number: "42", id: parquet-22-42}
              - {number: "43", id: parquet-22-43}
              - {number: "44", id: parquet-22-44}
              - {number: "45", id: parquet-22-45}
              - {number: "46", id: parquet-22-46}
              - {number: "47", id: parquet-22-47}
              - {number: "48", id: parquet-22-48}
            at: [[436, 810], [460, 808], [484, 806], [508, 804], [532, 803], [556, 801], [580, 800], [604, 798], [628, 797], [652, 796], [676, 795], [700, 794], [724, 793], [748, 792], [772, 791], [796, 790], [820, 790], [844, 789], [868, 789], [892, 788], [916, 788], [940, 788], [964, 788], [988, 788], [1012, 788], [1036, 788], [1060, 788], [1084, 788], [1108, 788], [1132, 789], [1156, 789], [1180, 790], [1204, 790], [1228, 791], [1252, 792], [1276, 793], [1300, 794], [1324, 795], [1348, 796], [1372, 797], [1396, 798], [1420, 800], [1444, 801], [1468, 803], [1492, 804], [1516, 806], [1540, 808], [1564, 810]]
          - id: "23"
            seats:
              - {number: "1", id: parquet-23-1}
              - {number: "2", id: parquet-23-2}
              - {number: "3", id: parquet-23-3}
              - {number: "4", id: parquet-23-4}
              - {number: "5", id: parquet-23-5}
              - {number: "6", id: parquet-23-6}
              - {number: "7", id: parquet-23-7}
              - {number: "8", id: parquet-23-8}
              - {number: "9", id: parquet-23-9}
              - {number: "10", id: parquet-23-10}
              - {number: "11", id: parquet-23-11}
              - {number: "12", id: parquet-23-12}
              - {number: "13", id: parquet-23-13}
              - {number: "14", id: parquet-23-14}
              - {number: "15", id: parquet-23-15}
              - {number: "16", id: parquet-23-16}
              - {number: "17", id: parquet-23-17}
              - {number: "18", id: parquet-23-18}
              - {number: "19", id: parquet-23-19}
              - {number: "20", id: parquet-23-20}
              - {number: "21", id: parquet-23-21}
              - {number: "22", id: parquet-23-22}
              - {number: "23", id: parquet-23-23}
              - {number: "24", id: parquet-23-24}
              - {number: "25", id: parquet-23-25}
              - {number: "26", id: parquet-23-26}
              - {number: "27", id: parquet-23-27}
              - {number: "28", id: parquet-23-28}
              - {number: "29", id: parquet-23-29}
              - {number: "30", id: parquet-23-30}
              - {number: "31", id: parquet-23-31}
              - {number: "32", id: parquet-23-32}
              - {number: "33", id: parquet-23-33}
              - {number: "34", id: parquet-23-34}
              - {number: "35", id: parquet-23-35}
              - {number: "36", id: parquet-23-36}
              - {number: "37", id: parquet-23-37}
              - {number: "38", id: parquet-23-38}
              - {number: "39", id: parquet-23-39}
              - {number: "40", id: parquet-23-40}
              - {number: "41", id: parquet-23-41}
              - {number: "42", id: parquet-23-42}
              - {number: "43", id: parquet-23-43}
              - {number: "44", id: parquet-23-44}
              - {number: "45", id: parquet-23-45}
              - {number: "46", id: parquet-23-46}
              - {number: "47", id: parquet-23-47}
              - {number: "48", id: parquet-23-48}
              - {number: "49", id: parquet-23-49}
            at: [[424, 839], [448, 837], [472, 835], [496, 833], [520, 832], [544, 830], [568, 828], [592, 827], [616, 826], [640, 825], [664, 823], [688, 822], [712, 821], [736, 820], [760, 820], [784, 819], [808, 818], [832, 817], [856, 817], [880, 817], [904, 816], [928, 816], [952, 816], [976, 816], [1000, 816], [1024, 816], [1048, 816], [1072, 816], [1096, 816], [1120, 817], [1144, 817], [1168, 817], [1192, 818], [1216, 819], [1240, 820], [1264, 820], [1288, 821], [1312, 822], [1336, 823], [1360, 825], [1384, 826], [1408, 827], [1432, 828], [1456, 830], [1480, 832], [1504, 833], [1528, 835], [1552, 837], [1576, 839]]
          - id: "24"
            seats:
              - {number: "1", id: parquet-24-1}
              - {number: "2", id: parquet-24-2}
              - {number: "3", id: parquet-24-3}
              - {number: "4", id: parquet-24-4}
              - {number: "5", id: parquet-24-5}
              - {number: "6", id: parquet-24-6}
              - {number: "7", id: parquet-24-7}
              - {number: "8", id: parquet-24-8}
              - {number: "9", id: parquet-24-9}
              - {number: "10", id: parquet-24-10}
              - {number: "11", id: parquet-24-11}
              - {number: "12", id: parquet-24-12}
              - {number: "13", id: parquet-24-13}
              - {number: "14", id: parquet-24-14}
              - {number: "15", id: parquet-24-15}
              - {number: "16", id: parquet-24-16}
              - {number: "17", id: parquet-24-17}
              - {number: "18", id: parquet-24-18}
              - {number: "19", id: parquet-24-19}
              - {number: "20", id: parquet-24-20}
              - {number: "21", id: parquet-24-21}
              - {number: "22", id: parquet-24-22}
              - {number: "23", id: parquet-24-23}
              - {number: "24", id: parquet-24-24}
              - {number: "25", id: parquet-24-25}
              - {number: "26", id: parquet-24-26}
              - {number: "27", id: parquet-24-27}
              - {number: "28", id: parquet-24-28}
              - {number: "29", id: parquet-24-29}
              - {number: "30", id: parquet-24-30}
              - {number: "31", id: parquet-24-31}
              - {number: "32", id: parquet-24-32}
              - {number: "33", id: parquet-24-33}
              - {number: "34", id: parquet-24-34}
              - {number: "35", id: parquet-24-35}
              - {number: "36", id: parquet-24-36}
              - {number: "37", id: parquet-24-37}
              - {number: "38", id: parquet-24-38}
              - {number: "39", id: parquet-24-39}
              - {number: "40", id: parquet-24-40}
              - {number: "41", id: parquet-24-41}
              - {number: "42", id: parquet-24-42}
              - {number: "43", id: parquet-24-43}
              - {number: "44", id: parquet-24-44}
              - {number: "45", id: parquet-24-45}
              - {number: "46", id: parquet-24-46}
              - {number: "47", id: parquet-24-47}
              - {number: "48", id: parquet-24-48}
              - {number: "49", id: parquet-24-49}
              - {number: "50", id: parquet-24-50}
            at: [[412, 868], [436, 866], [460, 864], [484, 862], [508, 860], [532, 859], [556, 857], [580, 856], [604, 854], [628, 853], [652, 852], [676, 851], [700, 850], [724, 849], [748, 848], [772, 847], [796, 846], [820, 846], [844, 845], [868, 845], [892, 844], [916, 844], [940, 844], [964, 844], [988, 844], [1012, 844], [1036, 844], [1060, 844], [1084, 844], [1108, 844], [1132, 845], [1156, 845], [1180, 846], [1204, 846], [1228, 847], [1252, 848], [1276, 849], [1300, 850], [1324, 851], [1348, 852], [1372, 853], [1396, 854], [1420, 856], [1444, 857], [1468, 859], [1492, 860], [1516, 862], [1540, 864], [1564, 866], [1588, 868]]
  - id: box-l
    name: Boxes left
    blocks:
      - id: box-l
        name: Boxes left
        category: Premium
        rows:
          - id: Box 1
            seats:
              - {number: "1", id: box-l-1-1}
              - {number: "2", id: box-l-1-2}
              - {number: "3", id: box-l-1-3}
              - {number: "4", id: box-l-1-4}
              - {number: "5", id: box-l-1-5}
              - {number: "6", id: box-l-1-6}
              - {number: "7", id: box-l-1-7}
              - {number: "8", id: box-l-1-8}
              - {number: "9", id: box-l-1-9}
            from: [304, 200]
            to: [496, 200]
          - id: Box 2
            seats:
              - {number: "1", id: box-l-2-1}
              - {number: "2", id: box-l-2-2}
              - {number: "3", id: box-l-2-3}
              - {number: "4", id: box-l-2-4}
              - {number: "5", id: box-l-2-5}
              - {number: "6", id: box-l-2-6}
              - {number: "7", id: box-l-2-7}
              - {number: "8", id: box-l-2-8}
              - {number: "9", id: box-l-2-9}
            from: [304, 228]
            to: [496, 228]
          - id: Box 3
            seats:
              - {number: "1", id: box-l-3-1}
              - {number: "2", id: box-l-3-2}
              - {number: "3", id: box-l-3-3}
              - {number: "4", id: box-l-3-4}
              - {number: "5", id: box-l-3-5}
              - {number: "6", id: box-l-3-6}
              - {number: "7", id: box-l-3-7}
              - {number: "8", id: box-l-3-8}
              - {number: "9", id: box-l-3-9}
            from: [304, 256]
            to: [496, 256]
          - id: Box 4
            seats:
              - {number: "1", id: box-l-4-1}
              - {number: "2", id: box-l-4-2}
              - {number: "3", id: box-l-4-3}
              - {number: "4", id: box-l-4-4}
              - {number: "5", id: box-l-4-5}
              - {number: "6", id: box-l-4-6}
              - {number: "7", id: box-l-4-7}
              - {number: "8", id: box-l-4-8}
              - {number: "9", id: box-l-4-9}
            from: [304, 284]
            to: [496, 284]
          - id: Box 5
            seats:
              - {number: "1", id: box-l-5-1}
              - {number: "2", id: box-l-5-2}
              - {number: "3", id: box-l-5-3}
              - {number: "4", id: box-l-5-4}
              - {number: "5", id: box-l-5-5}
              - {number: "6", id: box-l-5-6}
              - {number: "7", id: box-l-5-7}
              - {number: "8", id: box-l-5-8}
              - {number: "9", id: box-l-5-9}
            from: [304, 312]
            to: [496, 312]
          - id: Box 6
            seats:
              - {number: "1", id: box-l-6-1}
              - {number: "2", id: box-l-6-2}
              - {number: "3", id: box-l-6-3}
              - {number: "4", id: box-l-6-4}
              - {number: "5", id: box-l-6-5}
              - {number: "6", id: box-l-6-6}
              - {number: "7", id: box-l-6-7}
              - {number: "8", id: box-l-6-8}
              - {number: "9", id: box-l-6-9}
            from: [304, 340]
            to: [496, 340]
          - id: Box 7
            seats:
              - {number: "1", id: box-l-7-1}
              - {number: "2", id: box-l-7-2}
              - {number: "3", id: box-l-7-3}
              - {number: "4", id: box-l-7-4}
              - {number: "5", id: box-l-7-5}
              - {number: "6", id: box-l-7-6}
              - {number: "7", id: box-l-7-7}
              - {number: "8", id: box-l-7-8}
              - {number: "9", id: box-l-7-9}
            from: [304, 368]
            to: [496, 368]
          - id: Box 8
            seats:
              - {number: "1", id: box-l-8-1}
              - {number: "2", id: box-l-8-2}
              - {number: "3", id: box-l-8-3}
              - {number: "4", id: box-l-8-4}
              - {number: "5", id: box-l-8-5}
              - {number: "6", id: box-l-8-6}
              - {number: "7", id: box-l-8-7}
              - {number: "8", id: box-l-8-8}
              - {number: "9", id: box-l-8-9}
            from: [304, 396]
            to: [496, 396]
  - id: box-r
    name: Boxes right
    blocks:
      - id: box-r
        name: Boxes right
        category: Premium
        rows:
          - id: Box 1
            seats:
              - {number: "1", id: box-r-1-1}
              - {number: "2", id: box-r-1-2}
              - {number: "3", id: box-r-1-3}
              - {number: "4", id: box-r-1-4}
              - {number: "5", id: box-r-1-5}
              - {number: "6", id: box-r-1-6}
              - {number: "7", id: box-r-1-7}
              - {number: "8", id: box-r-1-8}
              - {number: "9", id: box-r-1-9}
            from: [1504, 200]
            to: [1696, 200]
          - id: Box 2
            seats:
              - {number: "1", id: box-r-2-1}
              - {number: "2", id: box-r-2-2}
              - {number: "3", id: box-r-2-3}
              - {number: "4", id: box-r-2-4}
              - {number: "5", id: box-r-2-5}
              - {number: "6", id: box-r-2-6}
              - {number: "7", id: box-r-2-7}
              - {number: "8", id: box-r-2-8}
              - {number: "9", id: box-r-2-9}
            from: [1504, 228]
            to: [1696, 228]
          - id: Box 3
            seats:
              - {number: "1", id: box-r-3-1}
              - {number: "2", id: box-r-3-2}
              - {number: "3", id: box-r-3-3}
              - {number: "4", id: box-r-3-4}
              - {number: "5", id: box-r-3-5}
              - {number: "6", id: box-r-3-6}
              - {number: "7", id: box-r-3-7}
              - {number: "8", id: box-r-3-8}
              - {number: "9", id: box-r-3-9}
            from: [1504, 256]
            to: [1696, 256]
          - id: Box 4
            seats:
              - {number: "1", id: box-r-4-1}
              - {number: "2", id: box-r-4-2}
              - {number: "3", id: box-r-4-3}
              - {number: "4", id: box-r-4-4}
              - {number: "5", id: box-r-4-5}
              - {number: "6", id: box-r-4-6}
              - {number: "7", id: box-r-4-7}
              - {number: "8", id: box-r-4-8}
              - {number: "9", id: box-r-4-9}
            from: [1504, 284]
            to: [1696, 284]
          - id: Box 5
            seats:
              - {number: "1", id: box-r-5-1}
              - {number: "2", id: box-r-5-2}
              - {number: "3", id: box-r-5-3}
              - {number: "4", id: box-r-5-4}
              - {number: "5", id: box-r-5-5}
              - {number: "6", id: box-r-5-6}
              - {number: "7", id: box-r-5-7}
              - {number: "8", id: box-r-5-8}
              - {number: "9", id: box-r-5-9}
            from: [1504, 312]
            to: [1696, 312]
          - id: Box 6
            seats:
              - {number: "1", id: box-r-6-1}
              - {number: "2", id: box-r-6-2}
              - {number: "3", id: box-r-6-3}
              - {number: "4", id: box-r-6-4}
              - {number: "5", id: box-r-6-5}
              - {number: "6", id: box-r-6-6}
              - {number: "7", id: box-r-6-7}
              - {number: "8", id: box-r-6-8}
              - {number: "9", id: box-r-6-9}
            from: [1504, 340]
            to: [1696, 340]
          - id: Box 7
            seats:
              - {number: "1", id: box-r-7-1}
              - {number: "2", id: box-r-7-2}
              - {number: "3", id: box-r-7-3}
              - {number: "4", id: box-r-7-4}
              - {number: "5", id: box-r-7-5}
              - {number: "6", id: box-r-7-6}
              - {number: "7", id: box-r-7-7}
              - {number: "8", id: box-r-7-8}
              - {number: "9", id: box-r-7-9}
            from: [1504, 368]
            to: [1696, 368]
          - id: Box 8
            seats:
              - {number: "1", id: box-r-8-1}
              - {number: "2", id: box-r-8-2}
              - {number: "3", id: box-r-8-3}
              - {number: "4", id: box-r-8-4}
              - {number: "5", id: box-r-8-5}
              - {number: "6", id: box-r-8-6}
              - {number: "7", id: box-r-8-7}
              - {number: "8", id: box-r-8-8}
              - {number: "9", id: box-r-8-9}
            from: [1504, 396]
            to: [1696, 396]
  - id: tier-1
    name: First tier
    blocks:
      - id: tier-1
        name: First tier
        category: Second
        rows:
          - {id: A, category: First, seats: 48, at: [[436, 1022], [460, 1020], [484, 1018], [508, 1016], [532, 1015], [556, 1013], [580, 1012], [604, 1010], [628, 1009], [652, 1008], [676, 1007], [700, 1006], [724, 1005], [748, 1004], [772, 1003], [796, 1002], [820, 1002], [844, 1001], [868, 1001], [892, 1000], [916, 1000], [940, 1000], [964, 1000], [988, 1000], [1012, 1000], [1036, 1000], [1060, 1000], [1084, 1000], [1108, 1000], [1132, 1001], [1156, 1001], [1180, 1002], [1204, 1002], [1228, 1003], [1252, 1004], [1276, 1005], [1300, 1006], [1324, 1007], [1348, 1008], [1372, 1009], [1396, 1010], [1420, 1012], [1444, 1013], [1468, 1015], [1492, 1016], [1516, 1018], [1540, 1020], [1564, 1022]]}
          - {id: B, category: First, seats: 48, at: [[436, 1050], [460, 1048], [484, 1046], [508, 1044], [532, 1043], [556, 1041], [580, 1040], [604, 1038], [628, 1037], [652, 1036], [676, 1035], [700, 1034], [724, 1033], [748, 1032], [772, 1031], [796, 1030], [820, 1030], [844, 1029], [868, 1029], [892, 1028], [916, 1028], [940, 1028], [964, 1028], [988, 1028], [1012, 1028], [1036, 1028], [1060, 1028], [1084, 1028], [1108, 1028], [1132, 1029], [1156, 1029], [1180, 1030], [1204, 1030], [1228, 1031], [1252, 1032], [1276, 1033], [1300, 1034], [1324, 1035], [1348, 1036], [1372, 1037], [1396, 1038], [1420, 1040], [1444, 1041], [1468, 1043], [1492, 1044], [1516, 1046], [1540, 1048], [1564, 1050]]}
          - {id: C, category: First, seats: 48, at: [[436, 1078], [460, 1076], [484, 1074], [508, 1072], [532, 1071], [556, 1069], [580, 1068], [604, 1066], [628, 1065], [652, 1064], [676, 1063], [700, 1062], [724, 1061], [748, 1060], [772, 1059], [796, 1058], [820, 1058], [844, 1057], [868, 1057], [892, 1056], [916, 1056], [940, 1056], [964, 1056], [988, 1056], [1012, 1056], [1036, 1056], [1060, 1056], [1084, 1056], [1108, 1056], [1132, 1057], [1156, 1057], [1180, 1058], [1204, 1058], [1228, 1059], [1252, 1060], [1276, 1061], [1300, 1062], [1324, 1063], [1348, 1064], [1372, 1065], [1396, 1066], [1420, 1068], [1444, 1069], [1468, 1071], [1492, 1072], [1516, 1074], [1540, 1076], [1564, 1078]]}
          - {id: D, seats: 48, at: [[436, 1106], [460, 1104], [484, 1102], [508, 1100], [532, 1099], [556, 1097], [580, 1096], [604, 1094], [628, 1093], [652, 1092], [676, 1091], [700, 1090], [724, 1089], [748, 1088], [772, 1087], [796, 1086], [820, 1086], [844, 1085], [868, 1085], [892, 1084], [916, 1084], [940, 1084], [964, 1084], [988, 1084], [1012, 1084], [1036, 1084], [1060, 1084], [1084, 1084], [1108, 1084], [1132, 1085], [1156, 1085], [1180, 1086], [1204, 1086], [1228, 1087], [1252, 1088], [1276, 1089], [1300, 1090], [1324, 1091], [1348, 1092], [1372, 1093], [1396, 1094], [1420, 1096], [1444, 1097], [1468, 1099], [1492, 1100], [1516, 1102], [1540, 1104], [1564, 1106]]}
          - {id: E, seats: 48, at: [[436, 1134], [460, 1132], [484, 1130], [508, 1128], [532, 1127], [556, 1125], [580, 1124], [604, 1122], [628, 1121], [652, 1120], [676, 1119], [700, 1118], [724, 1117], [748, 1116], [772, 1115], [796, 1114], [820, 1114], [844, 1113], [868, 1113], [892, 1112], [916, 1112], [940, 1112], [964, 1112], [988, 1112], [1012, 1112], [1036, 1112], [1060, 1112], [1084, 1112], [1108, 1112], [1132, 1113], [1156, 1113], [1180, 1114], [1204, 1114], [1228, 1115], [1252, 1116], [1276, 1117], [1300, 1118], [1324, 1119], [1348, 1120], [1372, 1121], [1396, 1122], [1420, 1124], [1444, 1125], [1468, 1127], [1492, 1128], [1516, 1130], [1540, 1132], [1564, 1134]]}
          - {id: F, seats: 48, at: [[436, 1162], [460, 1160], [484, 1158], [508, 1156], [532, 1155], [556, 1153], [580, 1152], [604, 1150], [628, 1149], [652, 1148], [676, 1147], [700, 1146], [724, 1145], [748, 1144], [772, 1143], [796, 1142], [820, 1142], [844, 1141], [868, 1141], [892, 1140], [916, 1140], [940, 1140], [964, 1140], [988, 1140], [1012, 1140], [1036, 1140], [1060, 1140], [1084, 1140], [1108, 1140], [1132, 1141], [1156, 1141], [1180, 1142], [1204, 1142], [1228, 1143], [1252, 1144], [1276, 1145], [1300, 1146], [1324, 1147], [1348, 1148], [1372, 1149], [1396, 1150], [1420, 1152], [1444, 1153], [1468, 1155], [1492, 1156], [1516, 1158], [1540, 1160], [1564, 1162]]}
          - {id: G, seats: 48, at: [[436, 1190], [460, 1188], [484, 1186], [508, 1184], [532, 1183], [556, 1181], [580, 1180], [604, 1178], [628, 1177], [652, 1176], [676, 1175], [700, 1174], [724, 1173], [748, 1172], [772, 1171], [796, 1170], [820, 1170], [844, 1169], [868, 1169], [892, 1168], [916, 1168], [940, 1168], [964, 1168], [988, 1168], [1012, 1168], [1036, 1168], [1060, 1168], [1084, 1168], [1108, 1168], [1132, 1169], [1156, 1169], [1180, 1170], [1204, 1170], [1228, 1171], [1252, 1172], [1276, 1173], [1300, 1174], [1324, 1175], [1348, 1176], [1372, 1177], [1396, 1178], [1420, 1180], [1444, 1181], [1468, 1183], [1492, 1184], [1516, 1186], [1540, 1188], [1564, 1190]]}
          - {id: H, seats: 48, at: [[436, 1218], [460, 1216], [484, 1214], [508, 1212], [532, 1211], [556, 1209], [580, 1208], [604, 1206], [628, 1205], [652, 1204], [676, 1203], [700, 1202], [724, 1201], [748, 1200], [772, 1199], [796, 1198], [820, 1198], [844, 1197], [868, 1197], [892, 1196], [916, 1196], [940, 1196], [964, 1196], [988, 1196], [1012, 1196], [1036, 1196], [1060, 1196], [1084, 1196], [1108, 1196], [1132, 1197], [1156, 1197], [1180, 1198], [1204, 1198], [1228, 1199], [1252, 1200], [1276, 1201], [1300, 1202], [1324, 1203], [1348, 1204], [1372, 1205], [1396, 1206], [1420, 1208], [1444, 1209], [1468, 1211], [1492, 1212], [1516, 1214], [1540, 1216], [1564, 1218]]}
  - id: tier-2
    name: Second tier
    blocks:
      - id: tier-2
        name: Second tier
        category: Second
        rows:
          - {id: A, seats: 56, at: [[340, 1330], [364, 1328], [388, 1326], [412, 1324], [436, 1322], [460, 1320], [484, 1318], [508, 1316], [532, 1315], [556, 1313], [580, 1312], [604, 1310], [628, 1309], [652, 1308], [676, 1307], [700, 1306], [724, 1305], [748, 1304], [772, 1303], [796, 1302], [820, 1302], [844, 1301], [868, 1301], [892, 1300], [916, 1300], [940, 1300], [964, 1300], [988, 1300], [1012, 1300], [1036, 1300], [1060, 1300], [1084, 1300], [1108, 1300], [1132, 1301], [1156, 1301], [1180, 1302], [1204, 1302], [1228, 1303], [1252, 1304], [1276, 1305], [1300, 1306], [1324, 1307], [1348, 1308], [1372, 1309], [1396, 1310], [1420, 1312], [1444, 1313], [1468, 1315], [1492, 1316], [1516, 1318], [1540, 1320], [1564, 1322], [1588, 1324], [1612, 1326], [1636, 1328], [1660, 1330]]}
          - {id: B, seats: 56, at: [[340, 1358], [364, 1356], [388, 1354], [412, 1352], [436, 1350], [460, 1348], [484, 1346], [508, 1344], [532, 1343], [556, 1341], [580, 1340], [604, 1338], [628, 1337], [652, 1336], [676, 1335], [700, 1334], [724, 1333], [748, 1332], [772, 1331], [796, 1330], [820, 1330], [844, 1329], [868, 1329], [892, 1328], [916, 1328], [940, 1328], [964, 1328], [988, 1328], [1012, 1328], [1036, 1328], [1060, 1328], [1084, 1328], [1108, 1328], [1132, 1329], [1156, 1329], [1180, 1330], [1204, 1330], [1228, 1331], [1252, 1332], [1276, 1333], [1300, 1334], [1324, 1335], [1348, 1336], [1372, 1337], [1396, 1338], [1420, 1340], [1444, 1341], [1468, 1343], [1492, 1344], [1516, 1346], [1540, 1348], [1564, 1350], [1588, 1352], [1612, 1354], [1636, 1356], [1660, 1358]]}
          - {id: C, seats: 56, at: [[340, 1386], [364, 1384], [388, 1382], [412, 1380], [436, 1378], [460, 1376], [484, 1374], [508, 1372], [532, 1371], [556, 1369], [580, 1368], [604, 1366], [628, 1365], [652, 1364], [676, 1363], [700, 1362], [724, 1361], [748, 1360], [772, 1359], [796, 1358], [820, 1358], [844, 1357], [868, 1357], [892, 1356], [916, 1356], [940, 1356], [964, 1356], [988, 1356], [1012, 1356], [1036, 1356], [1060, 1356], [1084, 1356], [1108, 1356], [1132, 1357], [1156, 1357], [1180, 1358], [1204, 1358], [1228, 1359], [1252, 1360], [1276, 1361], [1300, 1362], [1324, 1363], [1348, 1364], [1372, 1365], [1396, 1366], [1420, 1368], [1444, 1369], [1468, 1371], [1492, 1372], [1516, 1374], [1540, 1376], [1564, 1378], [1588, 1380], [1612, 1382], [1636, 1384], [1660, 1386]]}
          - {id: D, seats: 56, at: [[340, 1414], [364, 1412], [388, 1410], [412, 1408], [436, 1406], [460, 1404], [484, 1402], [508, 1400], [532, 1399], [556, 1397], [580, 1396], [604, 1394], [628, 1393], [652, 1392], [676, 1391], [700, 1390], [724, 1389], [748, 1388], [772, 1387], [796, 1386], [820, 1386], [844, 1385], [868, 1385], [892, 1384], [916, 1384], [940, 1384], [964, 1384], [988, 1384], [1012, 1384], [1036, 1384], [1060, 1384], [1084, 1384], [1108, 1384], [1132, 1385], [1156, 1385], [1180, 1386], [1204, 1386], [1228, 1387], [1252, 1388], [1276, 1389], [1300, 1390], [1324, 1391], [1348, 1392], [1372, 1393], [1396, 1394], [1420, 1396], [1444, 1397], [1468, 1399], [1492, 1400], [1516, 1402], [1540, 1404], [1564, 1406], [1588, 1408], [1612, 1410], [1636, 1412], [1660, 1414]]}
          - {id: E, seats: 56, at: [[340, 1442], [364, 1440], [388, 1438], [412, 1436], [436, 1434], [460, 1432], [484, 1430], [508, 1428], [532, 1427], [556, 1425], [580, 1424], [604, 1422], [628, 1421], [652, 1420], [676, 1419], [700, 1418], [724, 1417], [748, 1416], [772, 1415], [796, 1414], [820, 1414], [844, 1413], [868, 1413], [892, 1412], [916, 1412], [940, 1412], [964, 1412], [988, 1412], [1012, 1412], [1036, 1412], [1060, 1412], [1084, 1412], [1108, 1412], [1132, 1413], [1156, 1413], [1180, 1414], [1204, 1414], [1228, 1415], [1252, 1416], [1276, 1417], [1300, 1418], [1324, 1419], [1348, 1420], [1372, 1421], [1396, 1422], [1420, 1424], [1444, 1425], [1468, 1427], [1492, 1428], [1516, 1430], [1540, 1432], [1564, 1434], [1588, 1436], [1612, 1438], [1636, 1440], [1660, 1442]]}
          - {id: F, seats: 56, at: [[340, 1470], [364, 1468], [388, 1466], [412, 1464], [436, 1462], [460, 1460], [484, 1458], [508, 1456], [532, 1455], [556, 1453], [580, 1452], [604, 1450], [628, 1449], [652, 1448], [676, 1447], [700, 1446], [724, 1445], [748, 1444], [772, 1443], [796, 1442], [820, 1442], [844, 1441], [868, 1441], [892, 1440], [916, 1440], [940, 1440], [964, 1440], [988, 1440], [1012, 1440], [1036, 1440], [1060, 1440], [1084, 1440], [1108, 1440], [1132, 1441], [1156, 1441], [1180, 1442], [1204, 1442], [1228, 1443], [1252, 1444], [1276, 1445], [1300, 1446], [1324, 1447], [1348, 1448], [1372, 1449], [1396, 1450], [1420, 1452], [1444, 1453], [1468, 1455], [1492, 1456], [1516, 1458], [1540, 1460], [1564, 1462], [1588, 1464], [1612, 1466], [1636, 1468], [1660, 1470]]}
          - {id: G, category: Third, seats: 56, at: [[340, 1498], [364, 1496], [388, 1494], [412, 1492], [436, 1490], [460, 1488], [484, 1486], [508, 1484], [532, 1483], [556, 1481], [580, 1480], [604, 1478], [628, 1477], [652, 1476], [676, 1475], [700, 1474], [724, 1473], [748, 1472], [772, 1471], [796, 1470], [820, 1470], [844, 1469], [868, 1469], [892, 1468], [916, 1468], [940, 1468], [964, 1468], [988, 1468], [1012, 1468], [1036, 1468], [1060, 1468], [1084, 1468], [1108, 1468], [1132, 1469], [1156, 1469], [1180, 1470], [1204, 1470], [1228, 1471], [1252, 1472], [1276, 1473], [1300, 1474], [1324, 1475], [1348, 1476], [1372, 1477], [1396, 1478], [1420, 1480], [1444, 1481], [1468, 1483], [1492, 1484], [1516, 1486], [1540, 1488], [1564, 1490], [1588, 1492], [1612, 1494], [1636, 1496], [1660, 1498]]}
          - {id: H, category: Third, seats: 56, at: [[340, 1526], [364, 1524], [388, 1522], [412, 1520], [436, 1518], [460, 1516], [484, 1514], [508, 1512], [532, 1511], [556, 1509], [580, 1508], [604, 1506], [628, 1505], [652, 1504], [676, 1503], [700, 1502], [724, 1501], [748, 1500], [772, 1499], [796, 1498], [820, 1498], [844, 1497], [868, 1497], [892, 1496], [916, 1496], [940, 1496], [964, 1496], [988, 1496], [1012, 1496], [1036, 1496], [1060, 1496], [1084, 1496], [1108, 1496], [1132, 1497], [1156, 1497], [1180, 1498], [1204, 1498], [1228, 1499], [1252, 1500], [1276, 1501], [1300, 1502], [1324, 1503], [1348, 1504], [1372, 1505], [1396, 1506], [1420, 1508], [1444, 1509], [1468, 1511], [1492, 1512], [1516, 1514], [1540, 1516], [1564, 1518], [1588, 1520], [1612, 1522], [1636, 1524], [1660, 1526]]}
      - id: tier-2-from-J
        name: "Second tier, from row J"
        category: Third
        rows:
          - id: J
            seats:
              - {number: "1", id: tier-2-J-1}
              - {number: "2", id: tier-2-J-2}
              - {number: "3", id: tier-2-J-3}
              - {number: "4", id: tier-2-J-4}
              - {number: "5", id: tier-2-J-5}
              - {number: "6", id: tier-2-J-6}
              - {number: "7", id: tier-2-J-7}
              - {number: "8", id: tier-2-J-8}
              - {number: "9", id: tier-2-J-9}
              - {number: "10", id: tier-2-J-10}
              - {number: "11", id: tier-2-J-11}
              - {number: "12", id: tier-2-J-12}
              - {number: "13", id: tier-2-J-13}
              - {number: "14", id: tier-2-J-14}
              - {number: "15", id: tier-2-J-15}
              - {number: "16", id: tier-2-J-16}
              - {number: "17", id: tier-2-J-17}
              - {number: "18", id: tier-2-J-18}
              - {number: "19", id: tier-2-J-19}
              - {number: "20", id: tier-2-J-20}
              - {number: "21", id: tier-2-J-21}
              - {number: "22", id: tier-2-J-22}
              - {number: "23", id: tier-2-J-23}
              - {number: "24", id: tier-2-J-24}
              - {number: "25", id: tier-2-J-25}
              - {number: "26", id: tier-2-J-26}
              - {number: "27", id: tier-2-J-27}
              - {number: "28", id: tier-2-J-28}
              - {number: "29", id: tier-2-J-29}
              - {number: "30", id: tier-2-J-30}
              - {number: "31", id: tier-2-J-31}
              - {number: "32", id: tier-2-J-32}
              - {number: "33", id: tier-2-J-33}
              - {number: "34", id: tier-2-J-34}
              - {number: "35", id: tier-2-J-35}
              - {number: "36", id: tier-2-J-36}
              - {number: "37", id: tier-2-J-37}
              - {number: "38", id: tier-2-J-38}
              - {number: "39", id: tier-2-J-39}
              - {number: "40", id: tier-2-J-40}
              - {number: "41", id: tier-2-J-41}
              - {number: "42", id: tier-2-J-42}
              - {number: "43", id: tier-2-J-43}
              - {number: "44", id: tier-2-J-44}
              - {number: "45", id: tier-2-J-45}
              - {number: "46", id: tier-2-J-46}
              - {number: "47", id: tier-2-J-47}
              - {number: "48", id: tier-2-J-48}
              - {number: "49", id: tier-2-J-49}
              - {number: "50", id: tier-2-J-50}
              - {number: "51", id: tier-2-J-51}
              - {number: "52", id: tier-2-J-52}
              - {number: "53", id: tier-2-J-53}
              - {number: "54", id: tier-2-J-54}
              - {number: "55", id: tier-2-J-55}
              - {number: "56", id: tier-2-J-56}
            at: [[340, 1554], [364, 1552], [388, 1550], [412, 1548], [436, 1546], [460, 1544], [484, 1542], [508, 1540], [532, 1539], [556, 1537], [580, 1536], [604, 1534], [628, 1533], [652, 1532], [676, 1531], [700, 1530], [724, 1529], [748, 1528], [772, 1527], [796, 1526], [820, 1526], [844, 1525], [868, 1525], [892, 1524], [916, 1524], [940, 1524], [964, 1524], [988, 1524], [1012, 1524], [1036, 1524], [1060, 1524], [1084, 1524], [1108, 1524], [1132, 1525], [1156, 1525], [1180, 1526], [1204, 1526], [1228, 1527], [1252, 1528], [1276, 1529], [1300, 1530], [1324, 1531], [1348, 1532], [1372, 1533], [1396, 1534], [1420, 1536], [1444, 1537], [1468, 1539], [1492, 1540], [1516, 1542], [1540, 1544], [1564, 1546], [1588, 1548], [1612, 1550], [1636, 1552], [1660, 1554]]
          - id: K
            seats:
              - {number: "1", id: tier-2-K-1}
              - {number: "2", id: tier-2-K-2}
              - {number: "3", id: tier-2-K-3}
              - {number: "4", id: tier-2-K-4}
              - {number: "5", id: tier-2-K-5}
              - {number: "6", id: tier-2-K-6}
              - {number: "7", id: tier-2-K-7}
              - {number: "8", id: tier-2-K-8}
              - {number: "9", id: tier-2-K-9}
              - {number: "10", id: tier-2-K-10}
              - {number: "11", id: tier-2-K-11}
              - {number: "12", id: tier-2-K-12}
              - {number: "13", id: tier-2-K-13}
              - {number: "14", id: tier-2-K-14}
              - {number: "15", id: tier-2-K-15}
              - {number: "16", id: tier-2-K-16}
              - {number: "17", id: tier-2-K-17}
              - {number: "18", id: tier-2-K-18}
              - {number: "19", id: tier-2-K-19}
              - {number: "20", id: tier-2-K-20}
              - {number: "21", id: tier-2-K-21}
              - {number: "22", id: tier-2-K-22}
              - {number: "23", id: tier-2-K-23}
              - {number: "24", id: tier-2-K-24}
              - {number: "25", id: tier-2-K-25}
              - {number: "26", id: tier-2-K-26}
              - {number: "27", id: tier-2-K-27}
              - {number: "28", id: tier-2-K-28}
              - {number: "29", id: tier-2-K-29}
              - {number: "30", id: tier-2-K-30}
              - {number: "31", id: tier-2-K-31}
              - {number: "32", id: tier-2-K-32}
              - {number: "33", id: tier-2-K-33}
              - {number: "34", id: tier-2-K-34}
              - {number: "35", id: tier-2-K-35}
              - {number: "36", id: tier-2-K-36}
              - {number: "37", id: tier-2-K-37}
              - {number: "38", id: tier-2-K-38}
              - {number: "39", id: tier-2-K-39}
              - {number: "40", id: tier-2-K-40}
              - {number: "41", id: tier-2-K-41}
              - {number: "42", id: tier-2-K-42}
              - {number: "43", id: tier-2-K-43}
              - {number: "44", id: tier-2-K-44}
              - {number: "45", id: tier-2-K-45}
              - {number: "46", id: tier-2-K-46}
              - {number: "47", id: tier-2-K-47}
              - {number: "48", id: tier-2-K-48}
              - {number: "49", id: tier-2-K-49}
              - {number: "50", id: tier-2-K-50}
              - {number: "51", id: tier-2-K-51}
              - {number: "52", id: tier-2-K-52}
              - {number: "53", id: tier-2-K-53}
              - {number: "54", id: tier-2-K-54}
              - {number: "55", id: tier-2-K-55}
              - {number: "56", id: tier-2-K-56}
            at: [[340, 1582], [364, 1580], [388, 1578], [412, 1576], [436, 1574], [460, 1572], [484, 1570], [508, 1568], [532, 1567], [556, 1565], [580, 1564], [604, 1562], [628, 1561], [652, 1560], [676, 1559], [700, 1558], [724, 1557], [748, 1556], [772, 1555], [796, 1554], [820, 1554], [844, 1553], [868, 1553], [892, 1552], [916, 1552], [940, 1552], [964, 1552], [988, 1552], [1012, 1552], [1036, 1552], [1060, 1552], [1084, 1552], [1108, 1552], [1132, 1553], [1156, 1553], [1180, 1554], [1204, 1554], [1228, 1555], [1252, 1556], [1276, 1557], [1300, 1558], [1324, 1559], [1348, 1560], [1372, 1561], [1396, 1562], [1420, 1564], [1444, 1565], [1468, 1567], [1492, 1568], [1516, 1570], [1540, 1572], [1564, 1574], [1588, 1576], [1612, 1578], [1636, 1580], [1660, 1582]]
focalPoint: [1000, 80]
admission:
  usersPerMinute: 600
  maxActiveUsers: 1000
  activeTtlSeconds: 600
  claimWindowSeconds: 120
  waitingTtlSeconds: 86400
  batchMs: 100
  maxWaitingUsers: 0
  awayAfterSeconds: 0
  awayTtlSeconds: 0
  admitByStock: false
  mode: auto
  queueAbovePerMinute: 0
  adaptive: false
  slowestPerMinute: 0
holdTtlSeconds: 300
holdExtensionsMax: 1
limitPerUser: 8
paymentWindowSeconds: 120
keepActiveAfterBooking: false
identity: trusted
preQueueSeconds: 0
receipts: false
raffle: false
partySize: 0
gate: off
gateWhenDown: closed
challenge: never
warmUp: warn
history: off
