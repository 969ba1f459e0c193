// Registers this page's Korean.
import { addKorean } from '../buyer/ui/format.js';
import { korean } from './korean.js';

addKorean(korean);
