// The in-process node, and the virtual clock that it shares with the pages.
import { execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Calls block on named pipes, since a run makes thousands of them. */
export function startProgram(program) {
  const folder = mkdtempSync(join(tmpdir(), 'sluice-visitors-'));
  const [commands, answers] = ['commands', 'answers'].map((name) => join(folder, name));
  execFileSync('mkfifo', [commands, answers]);
  spawn('sh', ['-c', 'exec "$0" <"$1" 3>"$2" >"$3" 2>&1', program, commands, answers, join(folder, 'log')], { stdio: 'ignore' });
  const [output, input] = [openSync(commands, 'w'), openSync(answers, 'r')];
  const buffer = Buffer.alloc(1 << 20);
  return {
    call(command) {
      writeSync(output, `${JSON.stringify(command)}\n`);
      let size = 0;
      while (buffer[size - 1] !== 10) {
        const read = readSync(input, buffer, size, buffer.length - size);
        if (!read) throw new Error(`the node has ended; see ${folder}/log`);
        size += read;
      }
      return JSON.parse(buffer.toString('utf8', 0, size));
    },
    stop() {
      closeSync(output);
      rmSync(folder, { recursive: true });
    },
  };
}

export class Node {
  timers = [];
  news = [];
  listeners = new Map();
  lastId = 0;
  /** Hears 'admitted', 'claimed' or 'ended', and a queue number. After 'drawn', it also gets the new number. */
  onRecord = () => {};

  constructor(program, level, event, opensInMs) {
    this.program = program;
    this.call({ level, event: JSON.stringify(event), opensInMs });
  }

  call(command) {
    const [now, ...news] = this.program.call(command);
    this.now = now;
    this.news.push(...news);
  }

  after(ms, call) {
    const timer = { due: this.now + Math.ceil(ms), call };
    const later = this.timers.findIndex(({ due }) => due > timer.due);
    this.timers.splice(later < 0 ? this.timers.length : later, 0, timer);
    return () => this.timers.includes(timer) && this.timers.splice(this.timers.indexOf(timer), 1);
  }

  /** `hear` gets the response's text piece by piece, and null at its end. Returns a function that disconnects. */
  open(method, path, headers, body, hear) {
    const id = ++this.lastId;
    this.listeners.set(id, hear);
    this.call({ do: 'open', id, method, path, headers, body: body ?? '' });
    return () => this.listeners.delete(id) && this.call({ do: 'close', id });
  }

  async runUntil(isOver, longest) {
    const end = this.now + longest;
    while (!isOver() && this.now < end) {
      if (this.news.length) {
        for (const { what, id, text } of this.news.splice(0)) {
          if (what === 'bytes' || what === 'closed') this.listeners.get(id)?.(what === 'bytes' ? text : null);
          else this.onRecord(what, id, text);
        }
      } else if (this.timers[0]?.due <= this.now) {
        this.timers.shift().call();
      } else {
        this.call({ do: 'pass', ms: Math.min(this.timers[0]?.due ?? end, end) - this.now });
        continue;
      }
      await new Promise(setImmediate);
    }
  }
}
