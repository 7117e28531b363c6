// What one user's login sessions may use on a controller, unless `login_limits` says otherwise.

export const defaultLoginLimits = {memory_percent: 25, cpu_percent: 25, tasks: 4096} as const;
