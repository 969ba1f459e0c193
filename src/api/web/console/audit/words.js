import { translator } from '../frame/translator.js';
import { korean } from './korean.js';

export const t = translator(korean);
