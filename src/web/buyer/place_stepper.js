// Standing areas: how many places, up and down.
import { button, el, setText } from './dom.js';
import { count, money, t } from './format.js';

export function standing(event, changed) {
  const known = new Map();

  const card = (area) => {
    const category = event.categories.find((c) => c.id === area.category);
    const most = Math.min(event.limitPerUser || 50, 50);
    const input = el('input', {
      type: 'number',
      id: `area-${area.id}`,
      min: 0,
      max: most,
      step: 1,
      value: 0,
      inputmode: 'numeric',
    });
    const left = el('span', { class: 'muted', text: '…' });
    const set = (n) => {
      const free = known.get(area.id).free ?? most;
      input.value = Math.max(0, Math.min(most, free, Number.isFinite(n) ? Math.round(n) : 0));
      changed(area.id, Number(input.value));
    };
    input.addEventListener('change', () => set(Number(input.value)));
    const step = (sign, by, name) =>
      button(sign, () => set(Number(input.value) + by), {
        class: 'step',
        'aria-label': name,
      });
    known.set(area.id, { input, left });
    return el(
      'div',
      { class: 'area' },
      el(
        'div',
        {},
        el('label', { for: `area-${area.id}`, text: area.name }),
        el(
          'p',
          { class: 'muted small' },
          `${category?.name ?? ''} ${money(category?.price ?? 0, event.currency)} · `,
          left,
        ),
      ),
      el('div', { class: 'stepper' }, step('−', -1, t`One fewer place in ${area.name}`), input, step('+', 1, t`One more place in ${area.name}`)),
    );
  };

  const node = event.areas.length
    ? el(
        'section',
        { class: 'card areas' },
        el('h2', { text: event.blocks.length ? t`Without seat numbers` : t`Places` }),
        event.areas.map(card),
      )
    : el('div', { hidden: true });

  return {
    node,
    show(places) {
      for (const [id, a] of known) {
        const now = places.get(id);
        if (!now) continue;
        a.free = now.available;
        setText(a.left, now.available ? t`${count(now.available)} of ${count(now.capacity)} left` : t`none left`);
      }
    },
    sync(choice) {
      for (const [id, a] of known) a.input.value = choice.area === id ? choice.quantity : 0;
    },
  };
}
