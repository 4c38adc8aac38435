'use strict';
// The lanes of faults, nodes, groups and clients.
// A lane has a name, and can say its height and paint itself. If it has rows, their height depends on the room on the screen.

const LEGIBLE_ROW = 14;
const TICK_ROOM = 7;
const MAX_CLIENT_LANES = 100;

/** A run with so few operations has room for wide marks. */
const FEW_OPERATIONS = 3000;

/** Journal entries that get a flag instead of a tick. */
const TROUBLE = /defect|lost|truncated|expelled|expired|failed|refused|damaged|malformed|timed-out|fault-fired|cluster-down/;

const isOutage = span => span.kind === 'DOWN' || span.kind === 'PAUSED';

/** Gives each span the first row that is free. A span prefers the row in which its subject or label was before. */
function packed(spans) {
  const rowEnds = [];
  const lastRows = new Map();
  const rows = new Map();
  for (const span of spans) {
    const key = span.subject || span.label;
    const isFree = row => rowEnds[row] <= span.beginMicros;
    const free = isFree(lastRows.get(key)) ? lastRows.get(key) : rowEnds.findIndex((end, row) => isFree(row));
    const row = free < 0 ? rowEnds.length : free;
    rowEnds[row] = span.endMicros;
    lastRows.set(key, row);
    rows.set(span, row);
  }
  return { rows, count: rowEnds.length };
}

/** Gives each span the row that has been free for the longest time. So the labels of short faults have room behind their bars. */
function staggered(spans) {
  const rowEnds = Array(clamp(spans.length, 1, 5)).fill(0);
  const rows = new Map();
  for (const span of spans) {
    const earliest = Math.min(...rowEnds);
    const row = earliest <= span.beginMicros ? rowEnds.indexOf(earliest) : rowEnds.length;
    rowEnds[row] = span.endMicros;
    rows.set(span, row);
  }
  return { rows, count: rowEnds.length };
}

/** A lane with bars for spans, and ticks for journal entries. */
function spanLane(name, spans, entries, arrange = packed) {
  const packings = new Map();
  function packing() {
    if (!packings.has(view.subject)) {
      const isShown = span => !isOutage(span) && (!view.subject || !span.subject || span.subject === view.subject || name === view.subject);
      packings.set(view.subject, arrange(spans.filter(isShown)));
    }
    return packings.get(view.subject);
  }
  return {
    name,
    entries,
    rowCount: () => Math.max(1, packing().count),
    height(rowHeight) {
      const isTall = this.isTall || this.rowCount() <= (arrange === packed ? 1 : 6);
      return Math.ceil(Math.min(this.rowCount() * (isTall ? Math.max(rowHeight, LEGIBLE_ROW) : rowHeight), isTall ? 3000 : 300)) + 2 + TICK_ROOM;
    },
    paint(pen) {
      const rowHeight = (pen.height - 2 - TICK_ROOM) / this.rowCount();
      const nextInRow = [];
      for (const [span, row] of [...packing().rows].filter(([each]) => isInView(each)).reverse()) {
        paintSpan(pen, span, 2 + row * rowHeight, rowHeight - Math.min(1, rowHeight / 4), nextInRow[row] ?? pen.width);
        nextInRow[row] = pen.x(span.beginMicros);
      }
      spans.filter(span => isOutage(span) && isInView(span)).forEach(span => paintOutage(pen, span));
      paintEntries(pen, entries);
    },
  };
}

/** The label of a fault can go on behind its bar, up to the next bar. */
function paintSpan(pen, span, y, height, nextX) {
  const [x, width] = pen.extent(span, 3);
  const fill = { LEADS: 'leads', FOLLOWS: 'follows', PLAN: 'follows', FAULT: 'fault', HIT: 'unknown' }[span.kind] ?? hueOf(span.label);
  pen.rounded(fill, x, y, Math.max(2, width - 1), height, 2);
  if (height >= 9) {
    const isAffected = span.subject !== '' && span.subject === view.finding?.subject;
    pen.text(span.kind === 'LEADS' ? 'page' : 'text', span.text, x + (span.kind === 'HIT' ? 6 : 3), y + height / 2, (isFault(span) || span.kind === 'PLAN' ? nextX - x : width) - 6, isAffected || span.kind === 'HIT' ? 700 : 400);
  }
  pen.place(span, x, y, width, height);
}

function paintOutage(pen, span) {
  const [x, width] = pen.extent(span, 2);
  pen.hatched(span.kind.toLowerCase(), x, width);
  const label = [span.label, span.kind.toLowerCase()].find(text => pen.measure(text) + 4 < width);
  if (label) {
    pen.tag('text', label, x + (width - pen.measure(label)) / 2, pen.height / 2);
  }
  pen.place(span, x, 0, width, pen.height - TICK_ROOM);
}

function paintEntries(pen, entries) {
  const isFlag = entry => view.query !== '' || TROUBLE.test(entry.kind);
  const columns = new Map();
  for (const entry of entries) {
    if (entry.isMatch && isInView(entry)) {
      const x = Math.round(pen.x(entry.beginMicros));
      if (!columns.has(x) || isFlag(entry)) {
        columns.set(x, entry);
      }
    }
  }
  columns.forEach((entry, x) => {
    if (isFlag(entry)) {
      pen.flag(view.query ? 'accent' : 'unknown', x);
    } else {
      pen.rectangle('faint', x, pen.height - 4, 1, 4, 0.7);
    }
    pen.place(entry, x - 1, pen.height - TICK_ROOM, 3, TICK_ROOM);
  });
}

/** Marks the causes of the chosen finding that are entries of this lane. */
function paintCauses(pen, entries) {
  let free = 0;
  view.finding?.causes.forEach((cause, index) => {
    if (isInView(cause) && entries.includes(cause)) {
      const x = Math.max(free, pen.x(cause.beginMicros));
      pen.badge('text', causeLetter(index), x, pen.height - 10, cause);
      free = x + 15;
    }
  });
}

/** A lane with a row for each color of function. An operation is a bar from its request to its answer. */
function clientLane(name, operations) {
  const rows = [...groupBy(operations, operation => functionColor(operation.function))]
    .sort(([one], [other]) => colorsInOrder().indexOf(one) - colorsInOrder().indexOf(other))
    .map(([, row]) => row);
  const clients = new Set(operations.map(operation => operation.client));
  const troubles = rows.map(row => row.filter(operation => operation.outcome !== 'OK')); // painted again, on top
  return {
    name,
    isAffected: finding => clients.has(finding.client),
    height() {
      return Math.max(name.length > 21 ? 28 : 20, rows.length * (this.isTall ? 18 : run.operations.length > FEW_OPERATIONS || rows.length > 6 ? 6 : 8) + 4);
    },
    paint(pen) {
      const rowHeight = (pen.height - 4) / rows.length;
      rows.forEach((row, index) => {
        const [y, height] = [2 + index * rowHeight, rowHeight - 1];
        if (view.query) {
          paintOperations(pen, row, false, y, height);
        }
        paintOperations(pen, row, true, y, height);
        paintOperations(pen, troubles[index], true, y, height);
      });
    },
  };
}

/** Paints a pale bar for the time that an operation took, and a strong edge at its answer. Paints each pixel only once. */
function paintOperations(pen, operations, isMatch, y, height) {
  const alpha = isMatch ? 1 : 0.12;
  const hasEdge = new Uint8Array(pen.width + 1);
  let paintedUntil = 0;
  for (const operation of operations) {
    if (operation.isShown && operation.isMatch === isMatch && isInView(operation)) {
      const left = Math.max(paintedUntil, Math.floor(pen.x(operation.beginMicros)));
      const right = Math.min(pen.width, Math.floor(pen.x(operation.endMicros)));
      if (right > left) {
        pen.rectangle(operationColor(operation), left, y, right - left, height, alpha * 0.25);
        pen.place(operation, left, y, right - left, height);
        paintedUntil = right;
      }
      if (!hasEdge[right]) {
        const width = operation.outcome === 'OK' && !view.query && run.operations.length > FEW_OPERATIONS ? 1 : 3;
        pen.rectangle(operationColor(operation), right, y, width, height, alpha);
        pen.place(operation, right, y, width, height);
        hasEdge[right] = 1;
        paintedUntil = Math.max(paintedUntil, right + 1);
      }
    }
  }
}

/** The connections of a pool have only their addresses as names, so all such connections to one node share a lane. */
const laneOfClient = ({ client, node }) => (/^(client )?[\d.]+:\d+$/.test(client) ? `connections to ${node}` : client || '(no name)');

/** The clients with the most operations get their own lane. Effects get a lane for each list. */
function clientLanes() {
  const nameOf = operation => (operation.function === 'effect' ? `effects: ${operation.subject}` : laneOfClient(operation));
  let clients = groupBy(run.operations, nameOf);
  if (clients.size > MAX_CLIENT_LANES) {
    const busiest = new Set([...clients.keys()].sort((one, other) => clients.get(other).length - clients.get(one).length).slice(0, MAX_CLIENT_LANES));
    clients = groupBy(run.operations, operation => (busiest.has(nameOf(operation)) ? nameOf(operation) : 'other clients'));
  }
  return [...clients.keys()].sort(byName).map(name => clientLane(name, clients.get(name)));
}

/** The lanes of faults, nodes and groups. Each journal entry is in one of them. */
function journalLanes() {
  const nodeNames = new Set(run.nodes.map(node => node.name));
  const groupNames = new Set(run.groups.map(group => group.name));
  const entries = groupBy(run.journal, entry => {
    const group = /^group=(\S+)/.exec(entry.detail)?.[1];
    return groupNames.has(group) ? `group ${group}` : nodeNames.has(entry.node) ? `node ${entry.node}` : 'faults';
  });
  const lanes = (kind, all) => all.map(({ name, spans }) => spanLane(name, spans, entries.get(`${kind} ${name}`) ?? []));
  return {
    faults: spanLane('faults', run.faults, entries.get('faults') ?? [], staggered),
    nodes: lanes('node', run.nodes),
    groups: lanes('group', run.groups),
  };
}
