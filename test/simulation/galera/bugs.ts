// Bugs that are put into the automatic recovery on purpose, to show that the simulation finds them.

const decisions = 'src/engine/cluster/galera-bootstrap';
const dataLoss = 'no committed transaction is lost';

/** `firstSeed` only saves time. If a change makes that seed pass, the search goes on from there. */
export const bugs = [
  {
    name: 'the lowest seqno is bootstrapped',
    guarantee: dataLoss,
    firstSeed: 1,
    edits: [
      {
        file: `${decisions}/at-rest.ts`,
        from: 'compare(b.position.seqno, a.position.seqno)',
        to: 'compare(a.position.seqno, b.position.seqno)',
      },
    ],
  },
  {
    name: 'an unreachable controller counts as down',
    guarantee: 'one Primary component',
    firstSeed: 115,
    edits: [
      {
        file: `${decisions}/bootstrap-case.ts`,
        from: 'galeraEvidence(snapshot, config);',
        to: "galeraEvidence(snapshot, config).filter(({kind}) => kind !== 'unseen');",
      },
    ],
  },
  {
    name: 'a crashed server counts as being at seqno 0',
    guarantee: dataLoss,
    firstSeed: 19,
    edits: [
      {
        file: `${decisions}/position.ts`,
        from: "if (recovered === null) return {kind: 'unknown'};",
        to: "if (recovered === null) return {kind: 'known', uuid: grastate.uuid, seqno: 0n, by: 'recovery'};",
      },
    ],
  },
  {
    name: 'pc.bootstrap ignores a stopped server that is ahead',
    guarantee: dataLoss,
    firstSeed: 296,
    edits: [{file: `${decisions}/non-primary.ts`, from: 'position.seqno > component', to: 'false'}],
  },
  {
    name: 'a server that waits for its saved view is never killed',
    guarantee: 'recovery after the last fault',
    firstSeed: 10,
    edits: [{file: `${decisions}/starting.ts`, from: 'return isWaiting &&', to: 'return false &&'}],
  },
  {
    name: 'a stop does not mark the server as held',
    guarantee: 'recovery after the last fault',
    firstSeed: 157,
    edits: [{file: 'src/actions/mariadb/held-stops.ts', from: 'stop === undefined', to: 'true'}],
  },
];
