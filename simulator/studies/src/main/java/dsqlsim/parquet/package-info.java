/** Tables as Parquet files, which analysts read with what they have: as much of the format as a study needs, and no library. */
package dsqlsim.parquet;
