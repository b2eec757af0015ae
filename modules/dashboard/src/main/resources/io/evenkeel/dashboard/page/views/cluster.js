import { hold, silenceCluster } from '../actions.js';
import { call } from '../api.js';
import { html, nothing } from '../lit.js';
import { state, update } from '../state.js';
import { searchChart } from './chart.js';
import { history } from './history.js';
import { overridesOf } from './overrides.js';
import { ago, badge, card, empty, folded, loaded, ownHealth, searchQuality, warning } from './widgets.js';

const OUTLOOKS_SHOWN = 4;

const nodeView = (node) => html`
  <li>
    <div class="row"><p><b>${node.name}</b> <span class="muted">${node.roles.join(', ')}</span></p>${badge(node.state)}</div>
    ${node.state === 'UP' ? nothing : html`<p class="muted clamp" tabindex="0">${node.since && html`${ago(node.since)}:`} ${node.reason}</p>`}
  </li>`;

function masters({ expected, up, needed }) {
  if (up < needed) return `${up} of ${expected} up, but ${needed} needed`;
  return `${up} of ${expected} up, ${needed} needed. ${up > needed ? `${up - needed} more may fail` : 'No more may fail'}`;
}

async function predict(event) {
  event.preventDefault();
  const prediction = { subject: event.target.subject.value };
  update({ prediction });
  await call('GET', 'what-if', prediction).then(
    (outlooks) => (prediction.outlooks = outlooks), (error) => (prediction.error = error.message));
  update();
}

const outlookView = ({ subject, would, verdict, after, stoppedBy }) => html`
  <li>
    <p><b>${subject}</b>: ${verdict || would === 'nothing' ? would : `would ${would}`} ${verdict && badge(verdict)}
      ${after && `after ${after.slice(2).toLowerCase()}`}</p>
    ${stoppedBy && empty(stoppedBy)}
  </li>`;

function predictionView({ subject, outlooks, error }) {
  if (!outlooks) return error ? warning(error) : empty('Simulating…');
  const list = (items) => html`<ul class="list">${items.map(outlookView)}</ul>`;
  const rest = outlooks.slice(OUTLOOKS_SHOWN);
  return html`
    <h3>If ${subject} were lost</h3>
    ${list(outlooks.slice(0, OUTLOOKS_SHOWN))}${folded(`${rest.length} more`, rest, list)}`;
}

const whatIf = (subjects) => card('What if the next thing breaks?', html`
  <form class="buttons" @submit=${predict}>
    <select name="subject" aria-label="What is lost">${subjects.map((each) => html`<option>${each}</option>`)}</select>
    <button>Simulate</button>
  </form>
  ${state.prediction && predictionView(state.prediction)}`);

export const cluster = (name) => loaded(({ status, votes }) => {
  const zones = [...new Set(status.nodes.map((node) => node.zone))].sort();
  const health = ownHealth({ ...state.parts[`cluster/${name}`], state: status.state, shards: status.shards });
  return html`
    ${card('Cluster', html`
      <div class="row"><h3>${name} ${badge(status.state)}</h3><div class="buttons">${silenceCluster(name)}${hold(name)}</div></div>
      <dl>
        <dt>Last change</dt><dd>${status.since && html`${ago(status.since)}:`} ${status.reason}</dd>
        <dt>Votes at that time</dt><dd>${votes.length ? votes.map((vote) => html`${vote.vantage} ${badge(vote.state)} `) : 'none'}</dd>
        <dt>Searches</dt><dd>${searchQuality(status.searches)}</dd>
        ${health && html`<dt>Health</dt><dd>${health}</dd>`}
        ${status.voters.expected ? html`<dt>Masters</dt><dd>${masters(status.voters)}</dd>` : nothing}
      </dl>`)}
    ${overridesOf(name)}
    ${searchChart(name)}
    <div class="by-zone">
      ${zones.map((zone) => card(zone || 'No zone',
        html`<ul class="list">${status.nodes.filter((node) => node.zone === zone).map(nodeView)}</ul>`))}
    </div>
    ${history(name)}
    ${whatIf([name, ...zones.filter(Boolean).map((zone) => `zone:${zone}`),
      ...status.nodes.map((node) => `${name}/${node.name}`)])}`;
});
