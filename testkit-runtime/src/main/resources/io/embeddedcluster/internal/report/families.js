'use strict';
// The columns of the grid: families of faults that mean the same to an application. The sections "Faults by name" of docs/reference have the names.

/** A fault belongs to the first family whose pattern matches its name. */
const FAMILIES = [
  { title: 'A request or an answer is lost', pattern: /^(lose-(request|request-late|answer|message|decision|route)$|close-|reset-|silence|no-answer|end-session)/ },
  { title: 'A request or an answer is late', pattern: /^((very-)?late|slow|stall|lag|block)-/ },
  { title: 'A server refuses', pattern: /^(refuse-|nack|busy-|deadlock|serialization-|read-only|answer-|move-slot|stale-)/ },
  { title: 'A server dies or is replaced', pattern: /^(restart-server|lose-|fail-over|cut-off-)/ },
  { title: 'No server is reachable', pattern: /outage/ },
  { title: 'A client loses its partitions, session or keys', pattern: /^(expel-|add-member|rebalance|expire-|evict-|time-out-|end-locks|cancel-)/ },
  { title: 'A record is unreadable', pattern: /^unreadable-/ },
  { title: 'The application dies, pauses or scales', pattern: /-(instance|context|replica$)/ },
  { title: 'Other faults', pattern: /^/ },
];

const familyOf = fault => FAMILIES.find(family => family.pattern.test(fault));
