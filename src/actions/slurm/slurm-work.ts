// Former home of the actions on Slurm's nodes, jobs and reservations.

export {slurmWorkNeeds} from './command-plan.ts'; // FORWARD
export {planJob, readJob} from './jobs.ts'; // FORWARD
export {planNodes, readNodes} from './nodes.ts'; // FORWARD
export {planReservation, readReservation} from './reservations.ts'; // FORWARD
