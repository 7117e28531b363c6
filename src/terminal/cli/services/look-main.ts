// The entry point of the script helper-look.js (src/terminal/launch/scripts.ts).

import {printFailure} from '../print-failure.ts';
import {processIo} from '../process-io.ts';

const io = processIo();
const {runLookHelper} = await import('../../../portal/helpers/probes/run-look-helper.ts');
process.exitCode = await printFailure(runLookHelper(), io);
