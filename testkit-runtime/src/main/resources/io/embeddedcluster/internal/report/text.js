'use strict';
// Turns facts into text and elements. Text always enters the page as text nodes, never as markup.

const byId = id => document.getElementById(id);

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

function button(className, onClick, ...children) {
  const made = element('button', className, ...children);
  made.addEventListener('click', onClick);
  return made;
}

const faint = text => element('span', 'faint', text);
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));
const grouped = number => String(number).replace(/\B(?=(\d{3})+$)/g, ',');
const counted = (number, noun) => `${grouped(number)} ${noun}${number === 1 ? '' : 's'}`;
const shortened = (text, chars) => (text.length > chars ? text.slice(0, chars) + '…' : text);
const causeLetter = index => String.fromCharCode(97 + (index % 26));

/** A time since the start of the cluster. */
const moment = (micros, digits = 3) => `${(micros / 1e6).toFixed(digits)} s`;

function duration(micros) {
  const [value, unit] = micros < 1e3 ? [micros, 'µs'] : micros < 1e6 ? [micros / 1e3, 'ms'] : [micros / 1e6, 's'];
  return `${Number(value.toPrecision(3))} ${unit}`;
}

function period({ beginMicros, endMicros }) {
  return endMicros > beginMicros ? `${moment(beginMicros)} + ${duration(endMicros - beginMicros)}` : moment(beginMicros);
}

const OUTCOME_WORDS = { OK: 'ok', FAIL: 'failed', INFO: 'unknown' };
const STATUS_WORDS = { BROKEN: 'broken promise', UNKNOWN: 'unknown', ALLOWED: 'allowed' };

/** The text of an item of the run, for a row of the panel or for a tooltip. */
function described(item) {
  const lines = (head, detail) => [faint(period(item) + ' '), ...head, element('span', 'detail', detail)];
  const strong = text => element('b', '', text);
  switch (item.type) {
    case 'operation': {
      const outcome = item.outcome === 'OK' ? '' : element('b', `toned ${item.outcome}`, ' ' + OUTCOME_WORDS[item.outcome]);
      const parties = item.node ? `${item.client} → ${item.node}` : item.client;
      return lines([strong(item.function), ' ' + item.subject, outcome], `${parties}\n${item.detail}`);
    }
    case 'entry':
      return lines([item.node + ' ', strong(item.kind), item.isByTest ? faint(' by the test') : ''], item.detail);
    case 'finding':
      return lines([strong(item.name)], item.story);
    default:
      return lines([strong(item.text)], item.detail);
  }
}
