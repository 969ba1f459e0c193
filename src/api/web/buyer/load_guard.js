// Runs before the rest of the page has arrived, and loads the page again if the rest does not come.
const retryEvery = 3_000;
const stalledAfter = 15_000;
const copyWithin = 60_000;

const isWhole = () => document.getElementById('language'); // the last element
let isRetrying = false;

/** Reloads only when a whole copy has arrived: a reload without a connection ends on the browser's error page. */
function retry() {
  if (isWhole()) return;
  const giveUp = new AbortController();
  const stalled = setTimeout(() => giveUp.abort(), stalledAfter);
  setTimeout(() => giveUp.abort(), copyWithin);
  fetch(location.origin + location.pathname + location.search, { cache: 'reload', signal: giveUp.signal })
    .then((response) => (clearTimeout(stalled), response.text()))
    .then((html) => {
      if (!/id="language"/.test(html.slice(-500))) throw new Error('not this page');
      if (!isWhole()) location.reload();
    })
    .catch(() => setTimeout(retry, retryEvery * (0.5 + Math.random())));
}

function begin() {
  if (!isRetrying) setTimeout(retry, retryEvery * Math.random());
  isRetrying = true;
}

document.addEventListener('readystatechange', begin);
setTimeout(begin, stalledAfter); // Chromium reports nothing when a download breaks off

export {};
