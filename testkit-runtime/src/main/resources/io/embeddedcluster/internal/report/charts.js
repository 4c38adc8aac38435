'use strict';
// The rates of a test's traffic, and throughput and latency of the operations that the filters and the search leave.

const CHART_HEIGHT = 52;

/** Stacked bars of the operations per second, outside of the folds. */
function throughputLane() {
  return {
    name: 'operations per second',
    height: () => CHART_HEIGHT,
    paint(pen) {
      // Bars begin at round times, so they keep their height while the reader moves through the run.
      const barMicros = roundedUp((viewLength() * 3) / pen.width);
      const bars = new Map();
      for (const operation of run.operations) {
        if (isFound(operation) && !isFolded(operation.beginMicros) && operation.beginMicros > view.fromMicros - barMicros && operation.beginMicros < view.toMicros + barMicros) {
          const index = Math.floor(operation.beginMicros / barMicros);
          const bar = bars.get(index) ?? bars.set(index, { total: 0, counts: {} }).get(index);
          const name = operationColor(operation);
          bar.total++;
          bar.counts[name] = (bar.counts[name] ?? 0) + 1;
        }
      }
      const most = Math.max(0, ...[...bars.values()].map(bar => bar.total));
      bars.forEach((bar, index) => paintBar(pen, bar, index * barMicros, barMicros, (pen.height - 4) / most));
      pen.tag('faint', perSecond(most, barMicros), 3, 8);
    },
  };
}

const perSecond = (count, micros) => `${grouped(Math.round((count * 1e6) / micros))}/s`;

function paintBar(pen, bar, beginMicros, barMicros, pixelsEach) {
  const endMicros = beginMicros + barMicros;
  const x = Math.round(pen.x(beginMicros));
  const width = Math.round(pen.x(endMicros)) - x - 1;
  let y = pen.height;
  for (const name of colorsInOrder().filter(each => bar.counts[each])) {
    const height = bar.counts[name] * pixelsEach;
    y -= height;
    pen.rectangle(name, x, y, width, height, 0.85);
  }
  const item = { type: 'bar', beginMicros, endMicros, text: perSecond(bar.total, barMicros), detail: counted(bar.total, 'operation') };
  pen.place(item, x, 0, width, pen.height);
}

/** Bars of the records per second that the traffic of the test has counted. A gap is a pause. */
function rateLane(rate, number) {
  return {
    name: rate.name,
    height: () => CHART_HEIGHT - 16,
    paint(pen) {
      const stepsPerBar = Math.ceil((viewLength() * 4) / pen.width / rate.stepMicros);
      const bars = [];
      for (let index = 0; index < rate.counts.length; index += stepsPerBar) {
        const beginMicros = rate.beginMicros + index * rate.stepMicros;
        const count = rate.counts.slice(index, index + stepsPerBar).reduce((sum, each) => sum + each, 0);
        bars.push({ type: 'bar', beginMicros, endMicros: beginMicros + stepsPerBar * rate.stepMicros, count });
      }
      const shown = bars.filter(bar => overlaps(bar, view.fromMicros, view.toMicros));
      const most = Math.max(1, ...shown.map(bar => bar.count));
      for (const bar of shown) {
        const [x, width] = pen.extent(bar, 1);
        // After a pause, the backlog comes at once. The root keeps the usual rate visible beside this peak.
        const height = Math.sqrt(bar.count / most) * (pen.height - 4);
        pen.rectangle(`kind-${number % 2}`, x, pen.height - height, width, height, 0.85);
        pen.place({ ...bar, text: perSecond(bar.count, stepsPerBar * rate.stepMicros), detail: counted(bar.count, 'record') }, x, 0, width, pen.height);
      }
      pen.tag('faint', perSecond(most, stepsPerBar * rate.stepMicros), 3, 8);
    },
  };
}

/** A dot for each answered operation, on a logarithmic scale. */
function latencyLane() {
  const answered = run.operations.filter(operation => operation.endMicros > operation.beginMicros);
  const slowest = answered.reduce((most, operation) => Math.max(most, operation.endMicros - operation.beginMicros), 0);
  const [lowPower, highPower] = [1.5, Math.max(4, Math.log10(slowest)) + 0.4];
  return {
    name: 'latency',
    height: () => CHART_HEIGHT + 8,
    paint(pen) {
      const y = micros => (pen.height - 2) * (1 - Math.max(0, Math.log10(micros) - lowPower) / (highPower - lowPower));
      const powers = highPower < 5.4 ? [2, 3, 4] : [3, 5, 7];
      const marks = powers.filter(power => power < highPower - 0.3).map(power => 10 ** power);
      marks.forEach(micros => pen.rectangle('line', 0, Math.round(y(micros)), pen.width, 1));
      // One dot for each cell of 2 × 2 pixels. Trouble wins.
      const cells = new Map();
      for (const operation of answered) {
        if (isFound(operation) && operation.beginMicros >= view.fromMicros && operation.beginMicros <= view.toMicros) {
          const cell = (pen.x(operation.beginMicros) >> 1) * CHART_HEIGHT + (y(operation.endMicros - operation.beginMicros) >> 1);
          if (operation.outcome !== 'OK' || !cells.has(cell)) {
            cells.set(cell, operation);
          }
        }
      }
      cells.forEach((operation, cell) => {
        const dot = [Math.floor(cell / CHART_HEIGHT) * 2, (cell % CHART_HEIGHT) * 2, 2, 2];
        pen.rectangle(operationColor(operation), ...dot, operation.outcome === 'OK' ? 0.7 : 1);
        pen.place(operation, ...dot);
      });
      marks.forEach(micros => pen.tag('faint', duration(micros), 3, Math.max(7, y(micros))));
    },
  };
}
