// The entry point. The event stream updates the state, and each update renders the view that the URL fragment selects.
import { poll } from './api.js';
import { html, nothing, render } from './lit.js';
import { isStale, needsAttention, state, update } from './state.js';
import { connect } from './stream.js';
import { changes } from './views/changes.js';
import { cluster } from './views/cluster.js';
import { findings } from './views/findings.js';
import { fleet } from './views/fleet.js';
import { headline, topBar } from './views/header.js';
import { history, recentHistory } from './views/history.js';
import { incident } from './views/incident.js';
import { approvals, incidents } from './views/incidents.js';
import { overrides, stops } from './views/overrides.js';
import { progress } from './views/progress.js';
import { service } from './views/service.js';
import { services } from './views/services.js';
import { signIn, useLink } from './views/sign-in.js';

const DETAILS = {
  incident: { view: incident, path: 'incident', key: 'id' },
  cluster: { view: cluster, path: 'cluster', key: 'name' },
  service: { view: service, path: 'can-failover', key: 'service' },
};

const HISTORY_MS = 15_000;

let view;
const polls = [];

/** Polls an endpoint and stores its response in the state, until the user navigates away. */
const follow = (key, path, parameters, interval) =>
  polls.push(poll(path, parameters, (result) => update({ [key]: { value: state[key].value, ...result } }), interval));

const trail = (place) => html`<nav><a href="#/">Overview</a> / ${place}</nav>`;

const overview = () => state.parts.summary && html`
  <div class="columns">
    <div>${approvals()}${incidents()}${stops()}${services()}${fleet()}${findings()}${recentHistory()}</div>
    <div>${progress()}${overrides()}${changes()}</div>
  </div>`;

function navigate() {
  polls.splice(0).forEach((stop) => stop());
  view = location.hash === '#/history' ? () => html`${trail('history')}${history()}` : overview;
  document.querySelector('dialog')?.close();
  const [, kind, encoded] = location.hash.match(/^#\/(incident|cluster|service)\/(.+)$/) ?? [];
  if (kind) {
    const { view: detail, path, key } = DETAILS[kind];
    // Unlike decodeURIComponent, this accepts an address that was cut off.
    const name = new URLSearchParams(`name=${encoded}`).get('name');
    view = () => html`${trail(`${kind} ${name}`)}${detail(name)}`;
    follow('detail', path, { [key]: name });
    if (kind === 'cluster') follow('searches', 'searches', { cluster: name }, HISTORY_MS);
  }
  if (kind !== 'incident') follow('history', 'history', {}, HISTORY_MS);
  if (kind === 'service' || view === overview) follow('lag', 'lag', {}, HISTORY_MS);
  update({ detail: {}, searches: {}, prediction: null, pinnedIncidents: null });
  document.querySelector('main')?.focus();
  scrollTo(0, 0);
}

function page() {
  if (state.user === null) return signIn();
  if (!state.user) return html`<main><p class="muted">${state.problem || 'Connecting…'}</p></main>`;
  return html`
    ${topBar()}
    <main tabindex="-1">${headline()}<div class="view ${isStale() ? 'stale' : ''}">${view()}</div></main>
    <div role="status">${state.notice ? html`<p class="notice">${state.notice}</p>` : nothing}</div>`;
}

function draw() {
  const count = isStale() ? 0 : state.parts.alerts.filter(needsAttention).length;
  document.title = count ? `(${count}) Evenkeel` : 'Evenkeel';
  render(page(), document.getElementById('page'));
}

addEventListener('statechange', draw);
addEventListener('hashchange', useLink);
addEventListener('hashchange', navigate);
document.addEventListener('visibilitychange', connect);
// Render every second, so that the displayed age of the data grows even if no event arrives.
setInterval(update, 1_000);
navigate();
await useLink();
connect();
