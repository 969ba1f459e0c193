import { showBoxOffice } from './box_office.js';
import { showSearch } from './search.js';
import { t } from './words.js';

/** @type {import('../frame/index.js').View[]} */
export const views = [
  { path: '/support', menu: 'main', title: t`Support`, role: 'operator', show: showSearch },
  { path: '/events/:event/box-office', menu: 'event', title: t`Box office`, role: 'operator', show: showBoxOffice },
];
