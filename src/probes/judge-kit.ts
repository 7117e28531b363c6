// Re-exports the types of a service's judge.

export {noneCell} from './cells.ts'; // FORWARD
export type {JudgeInput, JudgePart, JudgeService} from './judge-types.ts'; // FORWARD
export {clusterTolerance} from './tolerance.ts'; // FORWARD
