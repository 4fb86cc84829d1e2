/** The clients and their behaviour: arrivals, keys, transactions, retries, connections, routing. */
package dsqlsim.workload;
