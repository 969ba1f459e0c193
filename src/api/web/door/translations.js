// Registers this page's Korean.
import { addKorean } from '../buyer/format.js';
import { korean } from './korean.js';

addKorean(korean);
