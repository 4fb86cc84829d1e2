/** The link to other modules of dsqlsim. These types are not part of the supported API. */
package dsqlsim.apptest.internal;
