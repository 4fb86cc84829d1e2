/** Recovery from bad writes and dropped tables: backups, restores into a new cluster, and repointing clients. */
package dsqlsim.restore;
