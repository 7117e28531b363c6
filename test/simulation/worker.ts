// One thread of `npm run simulate`, or of a test that runs a simulation against changed source code.

import {registerHooks} from 'node:module';
import {parentPort, workerData} from 'node:worker_threads';
import {describeFailure, firstFailure} from './seeds.ts';
import {shrink} from './shrink.ts';
import {violationOf} from './simulation.ts';

const {name, firstSeed, count, untilMs, isTraced, edits = []} = workerData;

// An edit changes the text that this thread loads, and no file.
const unapplied = new Set(edits);
registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    let source = `${loaded.source}`;
    const applicable = edits.filter(({file, from}) => url.endsWith(`/${file}`) && source.split(from).length === 2);
    for (const edit of applicable) {
      source = source.replace(edit.from, () => edit.to);
      unapplied.delete(edit);
    }
    return applicable.length === 0 ? loaded : {...loaded, source};
  },
});
const {simulation} = await import(`./${name}/simulation.ts`);
for (const {file, from} of unapplied) throw new Error(`${file} does not contain this exactly once: ${from}`);

let passed = 0;
function* seeds() {
  for (; passed < count && Date.now() < untilMs; passed++) yield firstSeed + passed;
}

const failure = await firstFailure(simulation, seeds());
const shrunk = failure && (await shrink(simulation, failure));
const trace = [];
if (shrunk !== null && isTraced) await violationOf(simulation, shrunk.schedule, (line) => trace.push(line));
parentPort.postMessage({
  passed,
  failure: shrunk && {
    seed: failure.seed,
    guarantee: shrunk.violation.guarantee,
    steps: shrunk.schedule.steps,
    text: [...trace, describeFailure(simulation, failure.seed, shrunk)].join('\n'),
  },
});
