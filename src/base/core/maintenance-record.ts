// Where a controller records that it is in maintenance.

/** A systemd generator, which exists from `maintenance on` until `maintenance off`, and restores the masks at boot. */
export const maintenanceRecordFile = '/etc/systemd/system-generators/hpcha-maintenance';
