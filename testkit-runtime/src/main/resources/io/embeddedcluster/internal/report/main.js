'use strict';
// Starts the page, and draws it again after each change.

function draw() {
  showControls();
  paintTimeline();
  showPanel();
}

function drawInNextFrame() {
  cancelAnimationFrame(drawInNextFrame.request);
  drawInNextFrame.request = requestAnimationFrame(draw);
}

/** Paper is light, and has another width. */
function prepareForPaper() {
  let screenTheme;
  addEventListener('beforeprint', () => {
    screenTheme = document.documentElement.dataset.theme;
    view.isPrinting = true;
    useTheme('light');
    showAppendix();
    paintTimeline();
  });
  addEventListener('afterprint', () => {
    view.isPrinting = false;
    useTheme(screenTheme);
    view.onChange();
  });
}

/** The page of an exploration shows the run that the end of its address names, or else the grid. */
async function start() {
  useTheme(matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  byId('waiting').textContent = 'Reading the run …';
  if (hasFacts('grid')) {
    addEventListener('hashchange', () => location.reload());
    await readGrid();
  }
  const name = grid ? location.hash.slice(1) : 'run';
  const chosen = grid?.cases.find(each => each.anchor === name);
  if (grid && !chosen && name !== 'without-faults') {
    showGrid();
  } else {
    if (grid) {
      showNeighbours(chosen);
    }
    await (chosen && !hasFacts(name) ? showCaseWithoutRun(chosen) : showRun(name, chosen));
  }
  byId('waiting').hidden = true;
  performance.mark('drawn');
}

async function showRun(name, ofCase) {
  run = await readRun(name);
  if (run.failure && hasFacts('without-faults')) {
    const calm = await readRun('without-faults');
    story = findStory(calm);
    differingPlaces = findDifferingPlaces(calm);
  }
  chooseColors();
  findFolds();
  showSummary(ofCase);
  buildTimeline();
  buildTabs();
  buildControls();
  prepareForPaper();
  view.finding = run.findings.find(finding => run.failure || finding.status !== 'ALLOWED') ?? null;
  if (hits().length > 0) {
    showFault();
  } else {
    const fromPlace = placeOf(Math.min(run.beginMicros, view.finding?.beginMicros ?? Infinity));
    showPlaces(fromPlace, axisEnd(fromPlace));
  }
  byId('waiting').hidden = true;
  byId('page').hidden = false;
  draw();
  view.onChange = drawInNextFrame;
  addEventListener('resize', drawInNextFrame);
}

addEventListener('DOMContentLoaded', () =>
  start().catch(problem => {
    byId('waiting').hidden = false;
    byId('waiting').textContent = `This report cannot be shown. The file may be incomplete, or the browser too old. ${problem}`;
    throw problem;
  }),
);
