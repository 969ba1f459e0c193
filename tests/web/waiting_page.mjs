// The least page that waits in line with the connection layer, and the layer itself, with or without a planted bug.
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { queueUrl } from './world.mjs';

const sources = fileURLToPath(new URL('../../src/api/web/connection/', import.meta.url));

async function load(folder) {
  const modules = ['follower', 'request', 'ticket'].map((name) => import(pathToFileURL(join(folder, `${name}.js`)).href));
  return Object.assign({}, ...(await Promise.all(modules)));
}

export const layer = await load(sources);

/** A copy of the layer in which `wrong` replaces `right`. */
export async function layerWithBug(file, right, wrong) {
  const folder = mkdtempSync(join(tmpdir(), 'sluice-planted-'));
  try {
    writeFileSync(join(folder, 'package.json'), '{"type": "module"}');
    for (const name of readdirSync(sources)) {
      const text = readFileSync(join(sources, name), 'utf8');
      if (name === file) assert.ok(text.includes(right), `${file} no longer has: ${right}`);
      writeFileSync(join(folder, name), name === file ? text.replace(right, wrong) : text);
    }
    return await load(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export function openPage(tab, { follow, request, ticketSubject } = layer) {
  const page = { ticket: null, isConnected: false, losses: 0, ended: null };
  let isClaiming = false;

  function onTicket(ticket) {
    page.ticket = ticket;
    if (ticket.state !== 'ADMITTED' || isClaiming) return;
    isClaiming = true;
    request(tab, 'POST', `${queueUrl}/admission`, { token: 'secret', expect: 'state', hedge: true }).then(
      (answer) => (page.ticket = answer.body),
      () => ((isClaiming = false), tab.after(5_000, () => onTicket(page.ticket))),
    );
  }

  page.close = follow(tab, {
    ...ticketSubject(tab, queueUrl, 'secret', (url, options) => request(tab, 'GET', url, options), { onTicket }),
    onConnection(is) {
      page.isConnected = is;
      if (!is) ++page.losses;
    },
    onEnd: (problem) => (page.ended = problem.code),
  });
  return page;
}
