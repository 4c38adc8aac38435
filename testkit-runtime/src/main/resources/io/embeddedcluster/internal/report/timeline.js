'use strict';
// Puts the lanes on the page, paints them, and lets the mouse work on them.

/** The width of a canvas on a sheet of A4 or Letter. */
const PRINT_WIDTH = 830;
const HEADING_HEIGHT = 20;

/** Each lane, with its elements and the pen that has painted it last. */
const shownLanes = [];

function buildTimeline() {
  const { faults, nodes, groups } = journalLanes();
  const hasOperations = run.operations.length > 0;
  addLanes('pinned-lanes', [axisLane(), ...(run.failure || run.findings.length > 0 ? [findingsLane()] : [])]);
  addLanes('lanes', [faults, ...run.rates.map(rateLane), ...(hasOperations ? [throughputLane(), latencyLane()] : [])]);
  const hasPartitions = run.nodes.some(node => node.spans.some(span => span.kind === 'PARTITION'));
  addSection(hasPartitions ? 'Nodes: roles, and the partitions that they lead' : 'Nodes', nodes);
  const hasLocks = run.groups.some(group => group.spans.some(span => span.kind === 'LOCK'));
  addSection(hasOperations ? `Groups: the owner of each partition${hasLocks ? ', and the holder of each record' : ''}` : 'Groups: members', groups);
  addSection('Clients', clientLanes());
  if (!run.isRecorded) {
    byId('lanes').append(element('h2', '', 'Clients'), element('p', '', 'The nodes have not recorded what the clients did.'));
  }
  addLanes('last-axis', [axisLane()]);
  listenToMouse();
}

function addSection(title, lanes) {
  if (lanes.length > 0) {
    byId('lanes').append(element('h2', '', title));
    addLanes('lanes', lanes);
  }
}

function addLanes(parent, lanes) {
  for (const lane of lanes) {
    const toggle = () => {
      lane.isTall = !lane.isTall;
      view.onChange();
    };
    const text = shortened(lane.name, 42);
    const name = lane.rowCount || lane.isAffected ? button('plain name', toggle, text) : element('span', 'name faint', text);
    name.title = lane.name;
    const canvas = element('canvas', '');
    canvas.style.height = `${lane.height(0)}px`;
    const row = element('div', 'lane', name, canvas);
    byId(parent).append(row);
    shownLanes.push({ lane, row, canvas });
  }
}

/** The greatest height of rows at which all lanes fit on the screen. If they cannot fit, the rows keep their labels. */
function fittingRowHeight() {
  const lanes = shownLanes.filter(({ row }) => row.parentNode.id === 'lanes');
  const room = byId('lanes').clientHeight - byId('lanes').querySelectorAll('h2, p').length * HEADING_HEIGHT;
  const fits = rowHeight => lanes.reduce((sum, { lane }) => sum + lane.height(rowHeight) + 1, 0) <= room;
  return view.isPrinting ? 12 : ([22, 20, 18, 16, 14, 13, 12, 11, 10, 8, 6, 5, 4].find(fits) ?? 10);
}

function paintTimeline() {
  const width = view.isPrinting ? PRINT_WIDTH : Math.max(1, shownLanes[0].canvas.clientWidth);
  const rowHeight = fittingRowHeight();
  for (const shown of shownLanes) {
    const { lane } = shown;
    const pen = new Pen(shown.canvas, width, lane.height(rowHeight));
    if (!lane.isBare) {
      paintBackground(pen);
    }
    lane.paint(pen);
    if (lane.entries || lane.isAffected) {
      paintCursors(pen);
    }
    if (lane.entries) {
      paintHits(pen);
      paintCauses(pen, lane.entries);
    }
    shown.row.classList.toggle('affected', Boolean(view.finding && lane.isAffected?.(view.finding)));
    shown.pen = pen;
  }
}

function placeAt(clientX) {
  const box = shownLanes[0].canvas.getBoundingClientRect();
  return view.fromPlace + clamp((clientX - box.left) / box.width, 0, 1) * viewLength();
}

const itemUnder = event => shownLanes.find(shown => shown.canvas === event.target)?.pen.itemAt(event.offsetX, event.offsetY);

function listenToMouse() {
  const timeline = byId('timeline');
  let dragX = null;
  const isDrag = event => dragX !== null && Math.abs(event.clientX - dragX) > 4;
  timeline.addEventListener('mousedown', event => (dragX = event.button === 0 && event.target.tagName === 'CANVAS' ? event.clientX : null));
  addEventListener('mousemove', event => {
    showBrush(isDrag(event) ? [dragX, event.clientX] : null);
    showTooltip(isDrag(event) ? null : itemUnder(event), event);
  });
  addEventListener('mouseup', event => {
    if (isDrag(event)) {
      showPlaces(placeAt(Math.min(dragX, event.clientX)), placeAt(Math.max(dragX, event.clientX)));
    } else if (dragX !== null) {
      chooseMark(itemUnder(event));
    }
    dragX = null;
    showBrush(null);
    showTooltip(null);
  });
  timeline.addEventListener('wheel', onWheel, { passive: false });
}

function chooseMark(item) {
  if (item?.type === 'finding') {
    chooseFinding(item);
  } else if (item?.type === 'operation' || item?.type === 'entry') {
    chooseItem(item);
  } else if (item?.type === 'fold') {
    toggleFolds();
  } else if (item) {
    showTimes([item.beginMicros, item.endMicros], 2, 10_000);
  }
}

function onWheel(event) {
  showTooltip(null);
  if (event.ctrlKey || event.metaKey) {
    event.preventDefault();
    zoom(Math.exp(clamp(event.deltaY, -40, 40) / 100), placeAt(event.clientX));
  } else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
    event.preventDefault();
    pan((event.deltaX || event.deltaY) / 800);
  }
}

function showBrush(edges) {
  const brush = byId('brush');
  brush.hidden = !edges;
  if (edges) {
    brush.style.top = `${byId('pinned-lanes').offsetTop}px`;
    brush.style.left = `${Math.min(...edges)}px`;
    brush.style.width = `${Math.abs(edges[0] - edges[1])}px`;
  }
}

function showTooltip(item, event) {
  const tooltip = byId('tooltip');
  tooltip.hidden = !item;
  if (item) {
    tooltip.replaceChildren(element('div', 'row', ...described(item)));
    const isLow = event.clientY + tooltip.offsetHeight + 20 > innerHeight;
    tooltip.style.left = `${clamp(event.clientX + 12, 0, innerWidth - 450)}px`;
    tooltip.style.top = `${Math.max(0, event.clientY + (isLow ? -tooltip.offsetHeight - 10 : 16))}px`;
  }
}
