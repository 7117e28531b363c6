// What keeps work on thousands of machines linear: making a thing once for all, and reaching a few at a time.

export {fewAtATime, hostsAtOnce} from './concurrency.ts'; // FORWARD
export {addressAfter, addressBlocks, addressPatterns} from './ipv4.ts'; // FORWARD
export {memoized} from './memoize.ts'; // FORWARD
