// Fetches the state as HTML, which the server has escaped, and sends the names of pressed buttons.
'use strict';

const INTERVAL_MS = 400;
const SILENCE_MS = 3000;
const SUSPENDED = 'The cluster does not answer, so this is its last known state. At a breakpoint, let the debugger '
  + 'suspend only the thread and not the whole JVM. The page continues when the JVM does.';
const CLOSED = 'The cluster or its page is closed. This is its last known state.';

const main = document.querySelector('main');
const statusLine = document.getElementById('status');
const silence = document.getElementById('silence');
const others = document.getElementById('others');
// What has become of each click, by its button. The last one is shown as the status, and the others below the page.
const reports = new Map();
let ignored = null;
let cluster = '';
let lastPressed = '';
let pointedAt = '';
let chosenPlace = '';
let lastRequest = 0;
let lastShown = 0;

// Changes only what differs, so that the focus, selected text, scroll positions and open details stay.
function update(shown, wanted) {
  const children = [...wanted.childNodes];
  children.forEach((child, index) => {
    const old = shown.childNodes[index];
    if (!old) {
      shown.append(child);
    } else if (old.nodeName !== child.nodeName || old.id !== child.id || old.nodeType === Node.TEXT_NODE) {
      if (!old.isEqualNode(child)) old.replaceWith(child);
    } else if (!old.isEqualNode(child)) {
      const value = child.value;
      for (const name of old.getAttributeNames()) {
        if (name !== 'open' && !child.hasAttribute(name)) old.removeAttribute(name);
      }
      for (const attribute of child.attributes) old.setAttribute(attribute.name, attribute.value);
      update(old, child);
      if (old.nodeName === 'SELECT') old.value = value;
    }
  });
  while (shown.childNodes.length > children.length) shown.lastChild.remove();
}

function warn(text) {
  if (silence.textContent !== text) silence.textContent = text;
  silence.hidden = !text;
}

// Returns the partition that was chosen in a cluster, also before a reload or a story.
function chosen() {
  return sessionStorage.getItem(cluster) ?? '';
}

// Scrolls the table to the chosen partition if that is another one, or if its row has moved.
function revealChosen() {
  const row = main.querySelector('tr.chosen');
  const place = row ? `${cluster} ${chosen()} ${row.rowIndex}` : '';
  if (row && place !== chosenPlace) {
    row.closest('.scroll').scrollTop = row.offsetTop - row.closest('table').rows[0].offsetHeight;
  }
  chosenPlace = place;
}

// Shows a view. Returns false instead if it was not made for the partition that is chosen in its cluster.
function show(html, asked) {
  const wanted = document.createElement('template');
  wanted.innerHTML = html;
  const shown = wanted.content.getElementById('controls').dataset;
  cluster = shown.cluster;
  if (asked !== chosen()) return false;
  sessionStorage.setItem(cluster, shown.partition);
  update(main, wanted.content);
  revealChosen();
  showReports();
  return true;
}

async function refresh() {
  const request = ++lastRequest;
  const partition = chosen();
  const timer = setTimeout(() => warn(SUSPENDED), SILENCE_MS);
  try {
    const response = await fetch('view?' + new URLSearchParams({ partition }));
    const text = await response.text();
    warn(response.ok ? '' : text);
    if (response.ok && request > lastShown) {
      lastShown = request;
      if (!show(text, partition)) await refresh();
    }
  } catch {
    warn(CLOSED);
    // The next view that arrives enables them again.
    main.querySelectorAll('button').forEach((button) => button.setAttribute('aria-disabled', 'true'));
    main.querySelector('select')?.setAttribute('disabled', '');
  } finally {
    clearTimeout(timer);
  }
}

// Returns the result of a press as an element, or what its button waits for.
function lineOf(tag, [button, { result, hasFailed }]) {
  const awaited = main.querySelector(`button[aria-label="${CSS.escape(button)}"]`)?.dataset.awaited || 'the cluster';
  const line = document.createElement(tag);
  line.textContent = `${button} – ${result ?? `waiting for ${awaited}`}`.split('\n').slice(0, 3).join(' ');
  line.className = hasFailed ? 'fault' : '';
  return line;
}

function showReports() {
  const all = [...reports];
  if (all.length > 0) {
    const last = lineOf('p', all.pop());
    statusLine.className = last.className;
    update(statusLine, last);
  }
  const list = document.createElement('ul');
  list.append(...[...all, ...(ignored ? [ignored] : [])].map((each) => lineOf('li', each)));
  update(others, list);
}

// Without a result, the button still waits.
function report(button, result, hasFailed) {
  reports.delete(button);
  reports.set(button, { result, hasFailed });
  showReports();
}

function isWaiting(button) {
  return reports.has(button) && reports.get(button).result === undefined;
}

async function press(button) {
  const shown = document.getElementById('controls').dataset.cluster;
  const query = new URLSearchParams({ button, cluster: shown, partition: sessionStorage.getItem(shown) });
  lastPressed = button;
  ignored = null;
  for (const earlier of reports.keys()) {
    if (!isWaiting(earlier)) reports.delete(earlier);
  }
  report(button);
  let result = 'no answer';
  let isDone = false;
  try {
    const response = await fetch('press?' + query, { method: 'POST' });
    result = await response.text();
    isDone = response.ok;
  } catch {
    // The refresh says why.
  }
  await refresh();
  report(button, result, !isDone);
}

// Returns why a click does not press its button, if there is a reason.
function reasonToIgnore(click, button) {
  if (isWaiting(button.ariaLabel)) return 'an earlier click still waits';
  if (button.ariaDisabled === 'true') return 'the button is not available now';
  // A click must not press what has just taken the place of its button, such as Start that of Kill.
  if (click.detail > 1 && button.ariaLabel !== lastPressed) return 'it was the second of a double click';
  if (click.detail > 0 && pointedAt && button.ariaLabel !== pointedAt) return 'the button changed under the pointer';
  return '';
}

// A state that takes long to read is read less often, to leave the processor to the test.
async function poll() {
  const start = performance.now();
  if (!lastShown || (document.getElementById('live').checked && !document.hidden)) await refresh();
  setTimeout(poll, Math.min(SILENCE_MS, Math.max(INTERVAL_MS, 2 * (performance.now() - start))));
}

document.addEventListener('pointerdown', (event) => {
  pointedAt = event.target.closest('button')?.ariaLabel ?? '';
});
document.addEventListener('click', (event) => {
  const button = event.target.closest('button');
  if (!button && !(pointedAt && event.detail > 0)) return;
  const reason = button ? reasonToIgnore(event, button) : 'the pointer was no longer on the button';
  if (reason) {
    ignored = [button?.ariaLabel ?? pointedAt, { result: `click ignored: ${reason}`, hasFailed: true }];
    showReports();
  } else {
    press(button.ariaLabel);
  }
  pointedAt = '';
});
// A key that is held down presses a button only once.
main.addEventListener('keydown', (event) => {
  if (event.repeat && event.key === 'Enter') event.preventDefault();
});
main.addEventListener('change', (event) => {
  sessionStorage.setItem(document.getElementById('controls').dataset.cluster, event.target.value);
  refresh();
});
poll();
