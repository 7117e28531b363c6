// The entry point of the script helper-look.js (src/launch/scripts.ts).

import {printFailure} from '../print-failure.ts';
import {processIo} from '../process-io.ts';

const io = processIo();
const {runLookHelper} = await import('../../web/helpers/look/run-look-helper.ts');
process.exitCode = await printFailure(runLookHelper(), io);
