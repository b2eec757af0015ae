import { html } from '../lit.js';
import { state } from '../state.js';
import { ago, card, link, none } from './widgets.js';

const item = ({ incident, title, step, at }) =>
  html`<li><b>${link('incident', incident, title)}</b><p>${step}</p><p class="muted">Began ${ago(at)}</p></li>`;

export const progress = () => card('In progress', state.parts.inProgress.length
  ? html`<ul class="list">${state.parts.inProgress.map(item)}</ul>`
  : none('No action is running.'));
