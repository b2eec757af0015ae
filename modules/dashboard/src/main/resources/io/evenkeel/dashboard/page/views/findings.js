import { html } from '../lit.js';
import { state } from '../state.js';
import { card } from './widgets.js';

const section = ([heading, lines]) => html`<li><h3>${heading}</h3>${lines.map((line) => html`<p>${line}</p>`)}</li>`;

/** Only `evenkeel watch` has findings. */
export const findings = () => Object.entries(state.parts.findings).map(([cluster, sections]) =>
  card(`Findings for ${cluster}`, html`<ul class="list">${Object.entries(sections).map(section)}</ul>`));
