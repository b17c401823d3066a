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
let partition = '';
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

async function refresh() {
  const request = ++lastRequest;
  const asked = partition;
  const timer = setTimeout(() => warn(SUSPENDED), SILENCE_MS);
  try {
    const response = await fetch('view?' + new URLSearchParams({ partition }));
    const text = await response.text();
    warn(response.ok ? '' : text);
    if (response.ok && request > lastShown && asked === partition) {
      lastShown = request;
      const wanted = document.createElement('template');
      wanted.innerHTML = text;
      update(main, wanted.content);
    }
  } catch {
    warn(CLOSED);
  } finally {
    clearTimeout(timer);
  }
}

function report(text, hasFailed) {
  statusLine.textContent = text.split('\n').slice(0, 3).join(' ');
  statusLine.className = hasFailed ? 'fault' : '';
}

async function press(button) {
  const query = new URLSearchParams({
    button,
    cluster: document.getElementById('controls').dataset.cluster,
    partition: main.querySelector('select')?.value ?? '',
  });
  report(`${button} – waiting for the cluster`, false);
  try {
    const response = await fetch('press?' + query, { method: 'POST' });
    const text = await response.text();
    await refresh();
    report(`${button} – ${text}`, !response.ok);
  } catch {
    report(`${button} – no answer`, true);
  }
}

// A state that takes long to read is read less often, to leave the processor to the test.
async function poll() {
  const start = performance.now();
  if (!lastShown || (document.getElementById('live').checked && !document.hidden)) await refresh();
  setTimeout(poll, Math.min(SILENCE_MS, Math.max(INTERVAL_MS, 2 * (performance.now() - start))));
}

main.addEventListener('click', (event) => {
  const button = event.target.closest('button[aria-disabled="false"]');
  if (button) press(button.getAttribute('aria-label'));
});
main.addEventListener('change', (event) => {
  partition = event.target.value;
  refresh();
});
poll();
