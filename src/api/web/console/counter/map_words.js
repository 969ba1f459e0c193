// The map of the hall is the buyer page's, and so are its Korean sentences.
import { korean } from '../../buyer/seats/korean.js';
import { addKorean } from '../../buyer/ui/format.js';

addKorean(korean);
