// The blocks of the house, section by section, each with what is left in it.
import { el, setText } from './dom.js';
import { count, t } from './format.js';

export function overview(event, open) {
  const tiles = new Map();

  const tile = (block) => {
    const left = el('span', { class: 'muted', text: '…' });
    const bar = el('progress', { max: Math.max(block.capacity, 1), value: 0, 'aria-hidden': 'true' });
    const node = el(
      'button',
      { type: 'button', class: 'tile', 'aria-pressed': 'false', on: { click: () => open(block.id) } },
      el('span', { class: 'tile-name', text: block.name }),
      left,
      bar,
    );
    tiles.set(block.id, { node, left, bar });
    return node;
  };

  const node = el(
    'div',
    { class: 'overview' },
    event.sections.map((section) =>
      el(
        'div',
        { role: 'group', 'aria-label': section.name },
        el('h3', { text: section.name }),
        el('div', { class: 'tiles' }, section.blocks.map(tile)),
      ),
    ),
  );

  return {
    node,
    mark(id) {
      for (const [block, one] of tiles) one.node.setAttribute('aria-pressed', block === id ? 'true' : 'false');
    },
    show(places) {
      for (const [id, one] of tiles) {
        const now = places.get(id);
        if (!now) continue;
        setText(one.left, now.available ? t`${count(now.available)} free` : t`full`);
        one.bar.value = now.available;
        one.bar.max = Math.max(now.capacity, 1);
        one.node.classList.toggle('full', !now.available);
      }
    },
  };
}
