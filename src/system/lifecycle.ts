export interface Lifecycle {}
