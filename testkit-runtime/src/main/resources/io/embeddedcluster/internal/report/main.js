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

async function start() {
  useTheme(matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  byId('waiting').textContent = 'Reading the run …';
  await readRun(document.querySelector('script.run').textContent);
  showSummary();
  buildTimeline();
  buildTabs();
  buildControls();
  prepareForPaper();
  view.finding = run.findings.find(finding => run.failure || finding.status !== 'ALLOWED') ?? null;
  const fromMicros = Math.min(run.beginMicros, view.finding?.beginMicros ?? Infinity);
  show(fromMicros, axisEnd(fromMicros));
  byId('waiting').hidden = true;
  byId('page').hidden = false;
  draw();
  view.onChange = drawInNextFrame;
  addEventListener('resize', drawInNextFrame);
  performance.mark('drawn');
}

addEventListener('DOMContentLoaded', () =>
  start().catch(problem => {
    byId('waiting').hidden = false;
    byId('waiting').textContent = `This report cannot be shown. The file may be incomplete, or the browser too old. ${problem}`;
    throw problem;
  }),
);
