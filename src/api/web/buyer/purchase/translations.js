// Adds the Korean sentences of the purchase bundle, and the wording for courses, to those of the page.
import { courseWords } from '../courses/course_words.js';
import { addKorean } from '../ui/format.js';
import { korean as seats } from '../seats/korean.js';
import { korean as tickets } from '../tickets/korean.js';
import { addWording } from '../ui/wording.js';
import { korean as purchase } from './korean.js';

addKorean({ ...purchase, ...seats, ...tickets });
addWording('courses', courseWords);
