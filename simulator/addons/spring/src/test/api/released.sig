#Signature file v4.1
#Version 1.0

CLSS public abstract interface !annotation dsqlsim.spring.DsqlSpringBoot
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD])
 anno 0 org.junit.jupiter.api.extension.ExtendWith(java.lang.Class<? extends org.junit.jupiter.api.extension.Extension>[] value=[class dsqlsim.spring.SpringBootExtension])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.String[] properties()
meth public abstract java.lang.Class<?>[] value()

CLSS public final dsqlsim.spring.SpringService
meth public !varargs static dsqlsim.spring.SpringService add(dsqlsim.apptest.SimulatedApp,java.lang.String,java.util.List<java.lang.Class<?>>,java.lang.String[])
meth public <%0 extends java.lang.Object, %1 extends java.lang.Object> {%%1} call(java.lang.Class<{%%0}>,dsqlsim.apptest.AppInstance$InstanceCall<? super {%%0},{%%1}>) throws java.lang.Exception
meth public <%0 extends java.lang.Object> dsqlsim.spring.SpringService provide(java.lang.Class<{%%0}>,{%%0})
meth public <%0 extends java.lang.Object> void run(java.lang.Class<{%%0}>,dsqlsim.apptest.AppInstance$InstanceTask<? super {%%0}>) throws java.lang.Exception
meth public dsqlsim.apptest.AppInstance<org.springframework.context.ConfigurableApplicationContext> instance()
meth public dsqlsim.spring.SpringService addReplica(java.lang.String)
meth public dsqlsim.spring.SpringService property(java.lang.String,java.lang.String)
meth public dsqlsim.spring.SpringService region(java.lang.String)
supr java.lang.Object
hfds app,beanCount,beans,definition,instance,mocks,own,started,url

CLSS abstract interface dsqlsim.spring.package-info

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public abstract interface java.lang.annotation.Annotation
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> annotationType()
meth public abstract java.lang.String toString()

CLSS public abstract interface !annotation java.lang.annotation.Documented
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Inherited
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Repeatable
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> value()

CLSS public abstract interface !annotation java.lang.annotation.Retention
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.RetentionPolicy value()

CLSS public abstract interface !annotation java.lang.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.ElementType[] value()

CLSS public abstract interface !annotation org.apiguardian.api.API
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD, CONSTRUCTOR, FIELD, PACKAGE])
innr public final static !enum Status
intf java.lang.annotation.Annotation
meth public abstract !hasdefault java.lang.String since()
meth public abstract !hasdefault java.lang.String[] consumers()
meth public abstract org.apiguardian.api.API$Status status()

CLSS public abstract interface !annotation org.junit.jupiter.api.extension.ExtendWith
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Repeatable(java.lang.Class<? extends java.lang.annotation.Annotation> value=class org.junit.jupiter.api.extension.Extensions)
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE, METHOD, FIELD, PARAMETER])
 anno 0 org.apiguardian.api.API(java.lang.String since="5.0", java.lang.String[] consumers=["*"], org.apiguardian.api.API$Status status=STABLE)
intf java.lang.annotation.Annotation
meth public abstract java.lang.Class<? extends org.junit.jupiter.api.extension.Extension>[] value()

