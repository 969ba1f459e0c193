// Adds the Korean sentences of the purchase bundle to those of the page.
import { addKorean } from '../ui/format.js';
import { korean as seats } from '../seats/korean.js';
import { korean as tickets } from '../tickets/korean.js';
import { korean as purchase } from './korean.js';

addKorean({ ...purchase, ...seats, ...tickets });
